package io.nextval.numbering.inferred;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.Range;
import io.nextval.numbering.ledger.RangeCalls;
import io.nextval.rules.Attempts;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The {@link AccountHistory} of a cluster, through SQL. Thread-safe. */
final class ClusterHistory implements AccountHistory {
    /** Bounds the time of a search by name, which no index serves. */
    private static final int SCANNED_MAX = 200_000;

    private final AccountCalls accounts;
    private final RangeCalls ranges;

    ClusterHistory(AccountCalls accounts) {
        this.accounts = accounts;
        this.ranges = new RangeCalls(accounts);
    }

    @Override
    public List<Account> laterAttempts(SequenceName sequence, String series, boolean openOnly)
            throws SQLException {
        return accounts.select(
                sequence,
                series,
                "",
                (openOnly ? AccountCalls.OPEN : "") + " AND key LIKE '%" + Attempts.MARK + "%'");
    }

    @Override
    public List<Account> latest(SequenceName sequence, String series, int count)
            throws SQLException {
        return accounts.select(sequence, series, "", " ORDER BY drawn_at DESC LIMIT " + count);
    }

    @Override
    public List<Account> around(Account account, int count) throws SQLException {
        List<Account> found = new ArrayList<>();
        for (String side : List.of("< ? ORDER BY number DESC", "> ? ORDER BY number")) {
            found.addAll(
                    accounts.select(
                            account.sequence(),
                            account.series(),
                            account.periodStart(),
                            " AND number " + side + " LIMIT " + count,
                            account.number()));
        }
        return found;
    }

    @Override
    public List<Account> ofName(SequenceName sequence, String name, boolean open, int count)
            throws SQLException {
        String literal = likeLiteral(name);
        return accounts.selectAmong(
                sequence,
                (open ? AccountCalls.OPEN : "") + " LIMIT " + SCANNED_MAX,
                "state = ? AND (key LIKE ? OR key LIKE ?) ORDER BY key DESC LIMIT " + count,
                open ? "open" : "settled",
                literal + ":%",
                literal + "~%");
    }

    @Override
    public List<Account> ofOtherNames(
            SequenceName sequence, Set<String> names, boolean open, int count) throws SQLException {
        List<Object> values = new ArrayList<>(List.of(open ? "open" : "settled"));
        values.addAll(patterns(names));
        return accounts.selectAmong(
                sequence,
                (open ? AccountCalls.OPEN : "") + " LIMIT " + SCANNED_MAX,
                "state = ?" + latestOfOtherNames("key", names, count),
                values.toArray());
    }

    @Override
    public List<Range> rangesOfOtherNames(SequenceName sequence, Set<String> names, int count)
            throws SQLException {
        return ranges.select(
                sequence, latestOfOtherNames("last_key", names, count), patterns(names));
    }

    /** Its parameters are the {@link #patterns}. */
    private static String latestOfOtherNames(String column, Set<String> names, int count) {
        return (" AND " + column + " LIKE '%@%:%'")
                + (" AND " + column + " NOT LIKE ?").repeat(names.size())
                + (" ORDER BY drawn_at DESC LIMIT " + count);
    }

    private static List<Object> patterns(Set<String> names) {
        return names.stream().<Object>map(name -> likeLiteral(name) + ":%").toList();
    }

    private static String likeLiteral(String name) {
        return name.replaceAll("[\\\\%_]", "\\\\$0");
    }

    @Override
    public List<Range> ranges(SequenceName sequence, String series, @Nullable LocalDate from)
            throws SQLException {
        return ranges.ofSeries(sequence, series, from);
    }

    @Override
    public boolean hasRanges(SequenceName sequence) throws SQLException {
        return !ranges.select(sequence, " LIMIT 1", List.of()).isEmpty();
    }

    @Override
    public List<Range> rangesOfName(SequenceName sequence, String name, int count)
            throws SQLException {
        String literal = likeLiteral(name);
        return ranges.select(
                sequence,
                " AND (last_key LIKE ? OR last_key LIKE ?) ORDER BY last_key DESC LIMIT " + count,
                List.of(literal + ":%", literal + "~%"));
    }

    @Override
    public @Nullable Long numberOf(SequenceName sequence, String series, String text)
            throws SQLException {
        return ranges.numberOf(sequence, series, text);
    }
}
