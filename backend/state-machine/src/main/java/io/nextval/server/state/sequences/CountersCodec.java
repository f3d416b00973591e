package io.nextval.server.state.sequences;

import io.nextval.rules.Per;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.AccountsCodec;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Quota;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * The counters of a sequence in a snapshot, see {@link
 * io.nextval.server.state.snapshot.SnapshotFormat}. Stateless.
 */
public final class CountersCodec {
    /** Passes on the bytes written so far, if there are enough. */
    public interface Flush<E extends Exception> {
        void run() throws E;
    }

    private CountersCodec() {}

    /** Writes the counters of a sequence, if it has any. */
    public static <E extends Exception> void write(
            ByteWriter out, int version, Sequence sequence, Flush<E> flush) throws E {
        Counters counters = sequence.counters();
        if (counters == null) {
            return;
        }
        out.writeUnsigned(counters.closedBefore());
        out.writeUnsigned(counters.skip());
        out.writeSigned(counters.quota());
        out.writeUnsigned(counters.count());
        for (Counter counter : counters.all()) {
            out.writeText(counter.series());
            out.writeUnsigned(counter.periodStart());
            out.writeSigned(counter.lastValue());
            out.writeBoolean(counter.isCalled());
            if (sequence.definition().numbering().datesInOrder()) {
                out.writeUnsigned(counter.latestDay());
            }
            Accounts accounts = counter.accounts();
            out.writeBoolean(accounts != null);
            if (accounts != null) {
                AccountsCodec.writeBefore(out, version, accounts);
            }
            flush.run();
            for (int page = 0; accounts != null && page < accounts.pageCount(); page++) {
                AccountsCodec.writePage(out, accounts, page);
                flush.run();
            }
        }
    }

    static void read(
            ByteReader in, int version, SequenceTable table, Sequence sequence, Counters counters) {
        SequenceDefinition definition = sequence.definition();
        counters.setClosedBefore((int) in.readUpTo(Days.MAX, "first open date"));
        counters.setSkip(in.readUpTo(Long.MAX_VALUE, "margin of new counters"));
        counters.setQuota(in.readSigned("quota of counters"));
        in.require(
                Days.isValid(counters.closedBefore()) && counters.quota() >= Quota.DEFAULT,
                "impossible settings of counters,");
        int count = in.readCount(Integer.MAX_VALUE, 5, "counter count");
        long keyBefore = -1;
        String seriesBefore = "";
        for (int i = 0; i < count; i++) {
            String series = in.readText(Numbering.SERIES_BYTES_MAX, "series");
            int period = (int) in.readUpTo(Days.MAX, "period");
            long lastValue = in.readSigned("last value");
            boolean isCalled = in.readBoolean("is called");
            int latestDay =
                    definition.numbering().datesInOrder()
                            ? (int) in.readUpTo(Days.MAX, "latest date")
                            : Days.NONE;
            long key = CounterKeys.key(series, period);
            in.require(
                    key > keyBefore || (key == keyBefore && series.compareTo(seriesBefore) > 0),
                    "a counter out of order,");
            in.require(
                    isPossible(definition, series, period) && Days.isValid(latestDay),
                    "an impossible counter,");
            Accounts accounts = null;
            if (in.readBoolean("has accounts")) {
                accounts =
                        AccountsCodec.read(
                                in, version, definition.increment() < 0, table.accountBook());
                in.require(
                        definition.accounts() && accounts.last() != null,
                        "impossible accounts of a counter,");
            }
            counters.put(key, series, lastValue, isCalled, latestDay, accounts);
            counters.countAccounts(accounts, 1);
            keyBefore = key;
            seriesBefore = series;
        }
        table.memory().countCounters(counters.heapBytes());
    }

    private static boolean isPossible(SequenceDefinition definition, String series, int period) {
        Numbering numbering = definition.numbering();
        return (numbering.series() ? Numbering.problemOfSeries(series) == null : series.isEmpty())
                && (period == Days.NONE
                        ? numbering.per() == Per.NONE
                        : numbering.periodStart(period) == period);
    }
}
