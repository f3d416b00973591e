package io.nextval.server.cli.number;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.CounterComparison;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Stops a series in all tables of one sequence while its counter is behind one of them.
 * Thread-safe.
 *
 * <p>It compares every reachable table before any of them draws, so their order does not matter. A
 * table whose database is down stops no other, and is compared when its own numbering begins.
 *
 * <p>Before the sequence's first number, it reads every numbered row, and stops all series, because
 * a number in any of them would end that full comparison. Later, a single table relies on its
 * unique index. No index spans several tables, so each start compares their newest rows.
 */
final class CounterCheck {
    private static final String ANY_DRAW =
            "SELECT 1 FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ? AND state <> 'skipped' LIMIT 1";

    /** Its class tells the numbering that the set-up is wrong. */
    private static final String BEHIND = "42000";

    private static final String ALL_SERIES = "";
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Resources resources;
    private final List<InvoiceTable> tables;

    /** The tables that were compared, or whose comparison fails for good. */
    private final Set<InvoiceTable> done = ConcurrentHashMap.newKeySet();

    private final Map<InvoiceTable, Stop> stops = new ConcurrentHashMap<>();
    private final Map<InvoiceTable, String> doubts = new ConcurrentHashMap<>();

    private volatile boolean hasTriedAll;

    // Guarded by this.
    private @Nullable Boolean wasUnused;
    private long endNanos;

    /** The series whose counters are behind one table. */
    private record Stop(Set<String> series, String message) {}

    CounterCheck(Resources resources, List<InvoiceTable> tables) {
        this.resources = resources;
        this.tables = tables;
    }

    /** Returns once this table has had its comparison; fails only during an outage. */
    void prepare(InvoiceTable table) throws SQLException {
        if (!hasTriedAll || !done.contains(table)) {
            compareNew(table);
        }
    }

    /** Returns if the series may draw. Only a stopped series waits for another comparison. */
    void require(String series) throws SQLException {
        if (stopOf(series) != null) {
            compareAgain();
        }
        Stop stop = stopOf(series);
        if (stop != null) {
            throw new SQLException(stop.message, BEHIND);
        }
    }

    /** Returns the message about the counters that are behind this table; null if there is none. */
    @Nullable String behind(InvoiceTable table) {
        Stop stop = stops.get(table);
        return stop == null ? null : stop.message;
    }

    /** Returns why this table was not compared; null if it was. */
    @Nullable String doubt(InvoiceTable table) {
        return doubts.get(table);
    }

    private @Nullable Stop stopOf(String series) {
        return stops.values().stream()
                .filter(stop -> stop.series.contains(series) || stop.series.contains(ALL_SERIES))
                .findAny()
                .orElse(null);
    }

    private synchronized void compareNew(InvoiceTable own) throws SQLException {
        // The own table is the first, so that an outage of the cluster ends the attempt at once.
        Set<InvoiceTable> due = new LinkedHashSet<>(List.of(own));
        due.addAll(hasTriedAll ? List.of() : tables);
        for (InvoiceTable table : due) {
            try {
                if (!done.contains(table) && !compare(table)) {
                    return; // The numbering reports the missing sequence.
                }
            } catch (SQLException e) {
                String doubt =
                        "the counters could not be compared with %s, and may be behind it: %s"
                                .formatted(table, table.database().words(e));
                if (table.equals(own) && (CheckedTable.isOutage(e) || Database.isOfServer(e))) {
                    throw e; // The numbering reports that, and asks again.
                } else if (doubts.put(table, doubt) == null) {
                    Resources.LOG.warn("{}", doubt);
                }
                // An error proves nothing. Another table has a second try when its numbering
                // begins.
                if (table.equals(own)) {
                    done.add(table);
                }
            }
        }
        hasTriedAll = true;
    }

    private synchronized void compareAgain() {
        if (System.nanoTime() - endNanos >= REPEAT_NANOS) {
            for (InvoiceTable table : List.copyOf(stops.keySet())) {
                try {
                    boolean unused = compare(table);
                } catch (SQLException e) {
                    resources.log(table).failed("compare the counters with " + table.name(), e);
                }
            }
        }
    }

    /** Returns false if the sequence does not exist. */
    private boolean compare(InvoiceTable table) throws SQLException {
        try (Connection cluster = resources.cluster().open()) {
            SequenceDefinition definition = Definitions.of(cluster, table.sequence());
            if (definition == null) {
                return false;
            } else if (wasUnused == null) {
                wasUnused = !hasDrawn(cluster, table.sequenceName());
            }
            boolean isUnused = wasUnused;
            if (isUnused || tables.size() > 1) {
                Set<String> series = new HashSet<>();
                List<String> warnings =
                        CounterComparison.behind(
                                cluster,
                                table.sequenceName(),
                                definition,
                                CheckedTable.of(table, resources.pool(table)).rows(),
                                isUnused,
                                each -> series.add(isUnused ? ALL_SERIES : each));
                if (warnings.isEmpty()) {
                    stops.remove(table);
                } else {
                    stop(table, series, warnings.get(0));
                }
            }
            doubts.remove(table);
            done.add(table);
            return true;
        } finally {
            endNanos = System.nanoTime();
        }
    }

    private void stop(InvoiceTable table, Set<String> series, String warning) {
        String message =
                "no table of the sequence gets a number%s, because of %s: %s"
                        .formatted(
                                series.contains(ALL_SERIES) ? "" : " in these series",
                                table,
                                warning);
        if (stops.put(table, new Stop(series, message)) == null) {
            Resources.LOG.warn("{}", message);
        }
    }

    private static boolean hasDrawn(Connection cluster, SequenceName sequence) throws SQLException {
        return Jdbc.hasRow(cluster, ANY_DRAW, sequence.schema(), sequence.name());
    }
}
