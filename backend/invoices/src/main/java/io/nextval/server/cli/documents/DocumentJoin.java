package io.nextval.server.cli.documents;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Sorts the accounts and the documents of one sequence, and visits them side by side in constant
 * memory. One thread.
 */
public final class DocumentJoin implements Closeable {
    private static final Codec<ReportedAccount> ACCOUNT =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, ReportedAccount account) {
                    Codec.writeText(out, account.series());
                    out.putInt(account.period());
                    out.putLong(account.number());
                    out.putLong(account.last());
                    out.putLong(account.count());
                    Codec.writeText(out, account.state().name());
                    Codec.writeText(out, account.key());
                    Codec.writeText(out, account.code());
                    out.putInt(account.day());
                    Codec.writeText(out, account.drawnBy());
                    out.putLong(account.drawnMillis());
                    Codec.writeText(out, account.endedBy());
                    out.putLong(account.endedMillis());
                    Codec.writeText(out, account.reason());
                    writeSummary(out, account.summary());
                }

                @Override
                public ReportedAccount read(ByteBuffer in) {
                    return new ReportedAccount(
                            Codec.readText(in),
                            in.getInt(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            Account.State.valueOf(Codec.readText(in)),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.getInt(),
                            Codec.readText(in),
                            in.getLong(),
                            Codec.readText(in),
                            in.getLong(),
                            Codec.readText(in),
                            readSummary(in));
                }
            };

    private final int direction;
    private final SortedSpill<ReportedAccount> accounts;
    private final SortedSpill<NumberedDocument> documents;
    private final Numbering numbering;
    private final Function<Integer, Integer> periodStart;
    private RepeatedNumbers repeated = new RepeatedNumbers();

    /** The period of each date; the sort needs it for many comparisons. */
    private final Map<Integer, Integer> periods = new HashMap<>();

    /**
     * Gets the accounts and documents by series, then by period, then in the order of the sequence.
     */
    public interface Visitor {
        /** Takes an account, after the documents that have its number. */
        void account(ReportedAccount account, boolean hasDocument);

        /**
         * Takes the first document with a number.
         *
         * @param account that of the number, or the range around it; null if there is none
         */
        void document(NumberedDocument document, @Nullable ReportedAccount account);

        /** Takes a further document with that number; not a line item of one. */
        void duplicate(NumberedDocument document, NumberedDocument first);
    }

    public DocumentJoin(SequenceDefinition definition) {
        numbering = definition.numbering();
        periodStart = numbering::periodStart;
        direction = Long.signum(definition.increment());
        accounts =
                new SortedSpill<>(
                        ACCOUNT,
                        (a, b) ->
                                compare(
                                        a.series(),
                                        a.period(),
                                        a.number(),
                                        b.series(),
                                        b.period(),
                                        b.number()));
        documents =
                new SortedSpill<>(
                        NumberedDocument.CODEC,
                        (a, b) ->
                                a.day() == b.day() || !a.series().equals(b.series())
                                        ? compare(
                                                a.series(),
                                                0,
                                                a.number(),
                                                b.series(),
                                                0,
                                                b.number())
                                        : compare(a, b.series(), period(b), b.number()));
    }

    private static void writeSummary(ByteBuffer out, @Nullable Summary summary) {
        out.put((byte) (summary == null ? 0 : 1));
        if (summary != null) {
            out.putInt(summary.firstDay());
            out.putInt(summary.lastDay());
            out.putLong(summary.dateDigest());
            Long keys = summary.keyDigest();
            out.put((byte) (keys == null ? 0 : 1));
            if (keys != null) {
                out.putLong(keys);
            }
            Codec.writeText(out, summary.lastKey());
        }
    }

    private static @Nullable Summary readSummary(ByteBuffer in) {
        return in.get() == 0
                ? null
                : new Summary(
                        in.getInt(),
                        in.getInt(),
                        in.getLong(),
                        in.get() == 0 ? null : (Long) in.getLong(),
                        Codec.readText(in));
    }

    public void add(ReportedAccount account) {
        accounts.add(account);
    }

    public void add(NumberedDocument document) {
        documents.add(document);
    }

    /** The first day of a document's period. */
    public int period(NumberedDocument document) {
        return periods.computeIfAbsent(document.day(), periodStart);
    }

    private int compare(NumberedDocument document, String series, int period, long number) {
        return compare(
                document.series(), period(document), document.number(), series, period, number);
    }

    private int compare(
            String series,
            int period,
            long number,
            String otherSeries,
            int otherPeriod,
            long otherNumber) {
        int order = series.compareTo(otherSeries);
        return order != 0
                ? order
                : period != otherPeriod
                        ? Integer.compare(period, otherPeriod)
                        : direction * Long.compare(number, otherNumber);
    }

    /** Visits everything. It may be called more than once. */
    public void visit(Visitor visitor) {
        repeated = new RepeatedNumbers();
        Iterator<ReportedAccount> rest = accounts.iterator();
        ReportedAccount account = rest.hasNext() ? rest.next() : null;
        boolean matched = false;
        NumberedDocument first = null;
        for (NumberedDocument document : documents) {
            while (account != null
                    && compare(document, account.series(), account.period(), account.last()) > 0) {
                visitor.account(account, matched);
                account = rest.hasNext() ? rest.next() : null;
                matched = false;
            }
            if (first != null
                    && compare(document, first.series(), period(first), first.number()) == 0) {
                if (!repeated.isLineItem(document, first)) {
                    visitor.duplicate(document, first);
                }
            } else {
                first = document;
                matched =
                        account != null
                                && compare(
                                                document,
                                                account.series(),
                                                account.period(),
                                                account.number())
                                        >= 0;
                visitor.document(document, matched ? account : null);
            }
        }
        if (account != null) {
            visitor.account(account, matched);
        }
        rest.forEachRemaining(later -> visitor.account(later, false));
    }

    /** How many rows {@link #visit} took for further line items; empty if none. */
    public List<String> remarks() {
        return repeated.remarks();
    }

    /** How many of those rows would be duplicates without {@code --line-items}. */
    public long declaredLineItems() {
        return repeated.declaredOnly();
    }

    @Override
    public void close() {
        accounts.close();
        documents.close();
    }
}
