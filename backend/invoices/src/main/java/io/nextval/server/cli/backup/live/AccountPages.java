package io.nextval.server.cli.backup.live;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.Grid;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Reads the accounts of a cluster's sequences, a page at a time, as records for another cluster.
 *
 * <p>The cluster may summarize meanwhile, so that a range grows over the end of the previous page.
 * A page therefore begins with the first account that ends after that. Its range replaces the
 * accounts that it covers when it is loaded.
 */
public final class AccountPages {

    private final Connection cluster;
    private final DumpPages pages;

    /**
     * A sequence that keeps accounts.
     *
     * @param next its next number when its position was read; null if it had none left
     * @param last the last number to read, because clients keep drawing; null for all
     */
    public record Source(
            QualifiedName name, long increment, @Nullable Long next, @Nullable Long last) {}

    public AccountPages(Connection cluster) {
        this.cluster = cluster;
        this.pages = new DumpPages(cluster);
    }

    /**
     * Sends all accounts to the sink under the name {@code as}, then the margin with its reason.
     */
    public void read(Source source, QualifiedName as, String reason, RecordSink to)
            throws SQLException, IOException {
        boolean up = source.increment() > 0;
        long end = source.last() != null ? source.last() : up ? Long.MAX_VALUE : Long.MIN_VALUE;
        Long forgotten = forgotten(source.name());
        Long read = null;
        Long from = up ? Long.MIN_VALUE : Long.MAX_VALUE;
        while (from != null) {
            List<AccountEntry> page =
                    pages.page(
                            query(up),
                            row -> entry(row, source.increment()),
                            schema(source.name()),
                            source.name().name(),
                            from);
            page.removeIf(entry -> isBeyond(entry, end, up));
            from =
                    page.isEmpty()
                            ? null
                            : new Grid(from, up ? 1 : -1).after(page.get(page.size() - 1).last());
            if (read == null && forgotten != null && (up ? forgotten <= end : forgotten >= end)) {
                page.add(0, AccountEntry.forgotten(forgotten));
            }
            if (!page.isEmpty()) {
                read = page.get(page.size() - 1).last();
                to.takeAll(RecordBatches.accounts(as, CounterChoice.NONE, page));
            }
        }
        Long first =
                source.next() == null || read == null
                        ? source.next()
                        : new Grid(source.next(), source.increment()).after(read);
        if (first != null) {
            List<AccountEntry> margin = List.of(AccountEntry.margin(first, reason));
            to.takeAll(RecordBatches.accounts(as, CounterChoice.NONE, margin));
        }
    }

    private static String query(boolean up) {
        return "SELECT * FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ? AND last_number "
                + (up ? ">= ? ORDER BY number" : "<= ? ORDER BY number DESC")
                + " LIMIT ?";
    }

    /** A summary cannot be divided. If it reaches beyond the end, its load moves the sequence. */
    private static boolean isBeyond(AccountEntry entry, long end, boolean up) {
        long number = entry.summary() == null ? entry.last() : entry.number();
        return up ? number > end : number < end;
    }

    private static String schema(QualifiedName name) {
        return Objects.requireNonNull(name.schema());
    }

    /** Read before the accounts, so that it lies before the first of them. */
    private @Nullable Long forgotten(QualifiedName name) throws SQLException {
        String sql =
                "SELECT forgotten_up_to FROM nextval.sequence_usage WHERE schema = ? AND name = ?";
        return Jdbc.first(
                cluster, sql, row -> row.getObject(1, Long.class), schema(name), name.name());
    }

    private static AccountEntry entry(ResultSet row, long increment) throws SQLException {
        AccountEntry.Kind kind =
                AccountEntry.Kind.valueOf(row.getString("state").toUpperCase(Locale.ROOT));
        long number = row.getLong("number");
        long last = number;
        long step = 0;
        if (kind == AccountEntry.Kind.SKIPPED || kind == AccountEntry.Kind.SUMMARIZED) {
            last = row.getLong("last_number");
            // The increment may have been different when the range came about.
            BigInteger distance = BigInteger.valueOf(last).subtract(BigInteger.valueOf(number));
            long steps = row.getLong("count") - 1;
            step = steps == 0 ? increment : distance.divide(BigInteger.valueOf(steps)).longValue();
            step = AccountEntry.isRange(number, last, step) ? step : Long.signum(increment);
        }
        if (kind == AccountEntry.Kind.SUMMARIZED) {
            return AccountEntry.summarized(
                    number,
                    last,
                    step,
                    millis(row, "drawn_at"),
                    millis(row, "ended_at"),
                    summary(row));
        }
        return new AccountEntry(
                kind,
                number,
                last,
                step,
                millis(row, "drawn_at"),
                text(row, "drawn_by"),
                text(row, "key"),
                millis(row, "ended_at"),
                text(row, "ended_by"),
                text(row, "reason"));
    }

    /** A sequence without counters has no dates. */
    private static Summary summary(ResultSet row) throws SQLException {
        String keys = row.getString("key_digest");
        return new Summary(
                Days.NONE,
                Days.NONE,
                0,
                keys == null ? null : (Long) HexFormat.fromHexDigitsToLong(keys),
                text(row, "last_key"));
    }

    private static String text(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static long millis(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? 0 : time.toInstant().toEpochMilli();
    }
}
