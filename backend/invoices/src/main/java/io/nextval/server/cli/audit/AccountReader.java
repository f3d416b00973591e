package io.nextval.server.cli.audit;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads the accounts of one sequence from the views, in no particular order. Small counters share a
 * query, and a large one takes several. Requires USAGE or SELECT. One thread.
 */
final class AccountReader {
    private static final int BATCH_ACCOUNTS = 10_000;
    private static final String OF_SEQUENCE = " WHERE sequence_schema = ? AND sequence_name = ?";
    private static final String SELECT =
            "SELECT series, period_start, number, last_number, count, state, key, code, on_date, drawn_by, drawn_at, ended_by, ended_at, reason"
                    + ", first_date, last_date, date_digest, key_digest, last_key FROM nextval.numbers";

    private final Connection cluster;
    private final DumpPages pages;
    private final SequenceDefinition definition;
    private final ReportScope scope;
    private final FirstAccounts first;
    private final Consumer<ReportedAccount> to;

    /** The last number whose account was forgotten, for the counters that have one. */
    private final Map<List<Object>, Long> forgotten = new HashMap<>();

    /** The counters of closed periods that still have accounts. */
    private final Set<List<Object>> closed = new HashSet<>();

    /** Many accounts have the same date. */
    private final Map<String, Integer> days = new HashMap<>();

    private int closedBefore = Days.NONE;

    private record Counter(
            String series, long accounts, @Nullable Long forgotten, long value, boolean called) {}

    /**
     * Creates a reader.
     *
     * @param first gets the positions of the counters, and learns which have forgotten accounts
     */
    AccountReader(
            Connection cluster,
            SequenceDefinition definition,
            ReportScope scope,
            FirstAccounts first,
            Consumer<ReportedAccount> to) {
        this.cluster = cluster;
        this.pages = new DumpPages(cluster);
        this.definition = definition;
        this.scope = scope;
        this.first = first;
        this.to = to;
    }

    /** Reads the accounts of all counters in the scope. */
    void read() throws SQLException {
        if (!definition.numbering().hasCounters()) {
            readCounter("", Days.NONE);
            for (Optional<Long> upTo :
                    query(
                            "SELECT forgotten_up_to FROM nextval.sequence_usage WHERE schema = ? AND name = ?",
                            row -> Optional.ofNullable(row.getObject(1, Long.class)))) {
                upTo.ifPresent(number -> addForgotten("", Days.NONE, number));
            }
            return;
        }
        closedBefore =
                query(
                                "SELECT closed_before FROM nextval.sequences WHERE schema = ? AND name = ?",
                                row -> day(row, 1))
                        .stream()
                        .findFirst()
                        .orElse(Days.NONE);
        for (int period :
                query(
                        "SELECT DISTINCT period_start FROM nextval.series" + OF_SEQUENCE,
                        row -> day(row, 1))) {
            if (scope.includesCounter(scope.series(), period)) {
                readPeriod(period);
            }
        }
    }

    /** Whether the sequence has deleted the account of a number, after it was settled or voided. */
    boolean isForgotten(String series, int period, long number) {
        Long upTo = forgotten.get(List.of(series, period));
        return upTo != null && (definition.increment() > 0 ? number <= upTo : number >= upTo);
    }

    /**
     * Whether the counter is missing from a closed period, where it is freed with its last account.
     */
    boolean mayBeFreed(String series, int period) {
        return isClosed(period) && !closed.contains(List.of(series, period));
    }

    boolean hasForgotten(String series, int period) {
        return forgotten.containsKey(List.of(series, period));
    }

    boolean hasForgotten(ReportScope within) {
        return forgotten.keySet().stream()
                .anyMatch(
                        counter ->
                                within.includesCounter(
                                        (String) counter.get(0), (Integer) counter.get(1)));
    }

    private boolean isClosed(int period) {
        return period != Days.NONE && definition.numbering().periodEnd(period) < closedBefore;
    }

    private void readPeriod(int period) throws SQLException {
        boolean all = definition.numbering().series() && scope.series().isEmpty();
        String sql =
                "SELECT series, accounts, forgotten_up_to, last_value, is_called FROM nextval.series"
                        + OF_SEQUENCE
                        + inPeriod(period)
                        + (all ? " AND series > ?" : isSeries(scope.series()))
                        + " ORDER BY series LIMIT ?";
        String after = scope.series();
        List<Counter> page;
        do {
            page =
                    pages.page(
                            sql,
                            row ->
                                    new Counter(
                                            text(row, 1),
                                            row.getLong(2),
                                            row.getObject(3, Long.class),
                                            row.getLong(4),
                                            row.getBoolean(5)),
                            all || !after.isEmpty() ? arguments(after) : arguments());
            readCounters(page, period);
            after = page.isEmpty() ? "" : page.get(page.size() - 1).series();
        } while (all && !page.isEmpty());
    }

    private void readCounters(List<Counter> counters, int period) throws SQLException {
        int from = 0;
        long accounts = 0;
        for (int i = 0; i < counters.size(); i++) {
            accounts += counters.get(i).accounts();
            if (i + 1 == counters.size()
                    || accounts + counters.get(i + 1).accounts() > BATCH_ACCOUNTS) {
                readTogether(counters.subList(from, i + 1), period);
                from = i + 1;
                accounts = 0;
            }
            if (isClosed(period)) {
                closed.add(List.of(counters.get(i).series(), period));
            }
            Long upTo = counters.get(i).forgotten();
            if (upTo != null) {
                addForgotten(counters.get(i).series(), period, upTo);
            }
            Counter counter = counters.get(i);
            first.addCounter(
                    new Position(counter.series(), period, counter.value(), counter.called()));
        }
    }

    private void addForgotten(String series, int period, long upTo) {
        forgotten.put(List.of(series, period), upTo);
        first.addForgotten(series, period);
    }

    private void readTogether(List<Counter> counters, int period) throws SQLException {
        if (counters.size() == 1) {
            readCounter(counters.get(0).series(), period);
            return;
        }
        List<ReportedAccount> accounts;
        try {
            accounts =
                    query(
                            SELECT
                                    + OF_SEQUENCE
                                    + inPeriod(period)
                                    + " AND series >= ? AND series <= ?",
                            this::account,
                            counters.get(0).series(),
                            counters.get(counters.size() - 1).series());
        } catch (SQLException e) {
            if (!SqlState.PROGRAM_LIMIT.equals(e.getSQLState())) {
                throw e;
            }
            readTogether(counters.subList(0, counters.size() / 2), period);
            readTogether(counters.subList(counters.size() / 2, counters.size()), period);
            return;
        }
        accounts.forEach(to);
    }

    /**
     * Reads a counter page by page. The cluster may summarize meanwhile, so a page can begin with a
     * range that covers the last accounts of earlier pages. These are held back, and it replaces
     * them.
     */
    private void readCounter(String series, int period) throws SQLException {
        int direction = Long.signum(definition.increment());
        Deque<ReportedAccount> held = new ArrayDeque<>();
        Long from = direction > 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        while (from != null) {
            List<ReportedAccount> page = page(series, period, from);
            while (!page.isEmpty()
                    && !held.isEmpty()
                    && direction * Long.compare(held.getLast().number(), page.get(0).number())
                            >= 0) {
                held.removeLast();
            }
            held.addAll(page);
            while (held.size() > Summary.NUMBERS_MAX) {
                to.accept(held.removeFirst());
            }
            from =
                    page.size() < pages.rowsMax()
                            ? null
                            : new Grid(from, direction).after(page.get(page.size() - 1).last());
        }
        held.forEach(to);
    }

    private List<ReportedAccount> page(String series, int period, long from) throws SQLException {
        return pages.page(
                SELECT
                        + OF_SEQUENCE
                        + inPeriod(period)
                        + isSeries(series)
                        + " AND last_number"
                        + (definition.increment() > 0
                                ? " >= ? ORDER BY number"
                                : " <= ? ORDER BY number DESC")
                        + " LIMIT ?",
                this::account,
                series.isEmpty() ? arguments(from) : arguments(series, from));
    }

    private static String inPeriod(int period) {
        return period == Days.NONE ? "" : " AND period_start = '" + Days.text(period) + "'";
    }

    private static String isSeries(String series) {
        return series.isEmpty() ? "" : " AND series = ?";
    }

    private Object[] arguments(Object... more) {
        return Stream.concat(
                        Stream.of(
                                requireNonNull(scope.sequence().schema()), scope.sequence().name()),
                        Stream.of(more))
                .toArray();
    }

    private <T> List<T> query(String sql, Jdbc.Reader<T> reader, Object... more)
            throws SQLException {
        return Jdbc.list(cluster, sql, reader, arguments(more));
    }

    private ReportedAccount account(ResultSet row) throws SQLException {
        Account.State state = Account.State.valueOf(row.getString(6).toUpperCase(Locale.ROOT));
        return new ReportedAccount(
                text(row, 1),
                day(row, 2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                state,
                text(row, 7),
                text(row, 8),
                day(row, 9),
                text(row, 10),
                millis(row, 11),
                text(row, 12),
                millis(row, 13),
                text(row, 14),
                state == Account.State.SUMMARIZED ? summary(row) : null);
    }

    private Summary summary(ResultSet row) throws SQLException {
        String dates = text(row, 17);
        String keys = text(row, 18);
        return new Summary(
                day(row, 15),
                day(row, 16),
                dates.isEmpty() ? 0 : HexFormat.fromHexDigitsToLong(dates),
                keys.isEmpty() ? null : (Long) HexFormat.fromHexDigitsToLong(keys),
                text(row, 19));
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private int day(ResultSet row, int column) throws SQLException {
        // The driver's conversion to LocalDate would take a third of the audit's time.
        String date = row.getString(column);
        return date == null
                ? Days.NONE
                : days.computeIfAbsent(date, text -> Days.of(LocalDate.parse(text)));
    }

    static long millis(ResultSet row, int column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? 0 : time.toInstant().toEpochMilli();
    }
}
