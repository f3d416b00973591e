package io.nextval.server.cli.number;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.CounterComparison;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Stops all tables of one sequence while a counter is behind the numbers in one of them.
 * Thread-safe.
 *
 * <p>It compares every reachable table before any of them draws, so their order does not matter. A
 * table whose database is down stops no other, and is compared when its own numbering begins.
 *
 * <p>Before the sequence's first number, it reads every numbered row. Later, a single table relies
 * on its unique index. No index spans several tables, so each start compares their newest rows.
 */
final class CounterCheck {
    private static final String ANY_DRAW =
            "SELECT 1 FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ? AND state <> 'skipped' LIMIT 1";

    /** Its class tells the numbering that the set-up is wrong. */
    private static final String BEHIND = "42000";

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Resources resources;
    private final List<InvoiceTable> tables;
    private final Set<InvoiceTable> compared = ConcurrentHashMap.newKeySet();

    /** The warning for each table that a counter is behind. */
    private final Map<InvoiceTable, String> behind = new ConcurrentHashMap<>();

    private volatile boolean hasTriedAll;

    // Guarded by this.
    private @Nullable Boolean wasUnused;
    private long endNanos;

    CounterCheck(Resources resources, List<InvoiceTable> tables) {
        this.resources = resources;
        this.tables = tables;
    }

    /** Returns if this table may draw. The numbering calls it after each search and failure. */
    void require(InvoiceTable table) throws SQLException {
        if (!hasTriedAll || !compared.contains(table) || !behind.isEmpty()) {
            update(table);
        }
        Map.Entry<InvoiceTable, String> first = behind.entrySet().stream().findAny().orElse(null);
        if (first != null) {
            throw new SQLException(
                    "no table of the sequence gets a number, because of %s: %s"
                            .formatted(first.getKey(), first.getValue()),
                    BEHIND);
        }
    }

    private synchronized void update(InvoiceTable own) throws SQLException {
        boolean repeats = System.nanoTime() - endNanos >= REPEAT_NANOS;
        List<InvoiceTable> due =
                tables.stream()
                        .filter(
                                each ->
                                        compared.contains(each)
                                                ? repeats && behind.containsKey(each)
                                                : !hasTriedAll || each.equals(own))
                        .toList();
        if (due.isEmpty()) {
            return;
        }
        try (Connection cluster = resources.cluster().open()) {
            SequenceDefinition definition = Definitions.of(cluster, own.sequence());
            if (definition == null) {
                return; // The numbering reports that.
            } else if (wasUnused == null) {
                wasUnused = !hasDrawn(cluster, own.sequenceName());
            }
            for (InvoiceTable table : due) {
                try {
                    compare(cluster, definition, table, wasUnused);
                } catch (SQLException e) {
                    if (table.equals(own)) {
                        giveUp(e, List.of(own));
                    }
                }
            }
        } catch (SQLException e) {
            giveUp(e, due);
        }
        hasTriedAll = true;
        endNanos = System.nanoTime();
    }

    /**
     * After an outage, the numbering asks again. Another error, such as a missing privilege, proves
     * nothing.
     */
    private void giveUp(SQLException e, List<InvoiceTable> unread) throws SQLException {
        if (CheckedTable.isOutage(e) || Database.isOfServer(e)) {
            throw e;
        }
        compared.addAll(unread);
    }

    private void compare(
            Connection cluster, SequenceDefinition definition, InvoiceTable table, boolean readsAll)
            throws SQLException {
        if (readsAll || tables.size() > 1) {
            List<String> warnings =
                    CounterComparison.behind(
                            cluster,
                            table.sequenceName(),
                            definition,
                            CheckedTable.of(table, resources.pool(table)).rows(),
                            readsAll);
            if (warnings.isEmpty()) {
                behind.remove(table);
            } else {
                behind.put(table, warnings.get(0));
            }
        }
        compared.add(table);
    }

    private static boolean hasDrawn(Connection cluster, SequenceName sequence) throws SQLException {
        try (PreparedStatement query = cluster.prepareStatement(ANY_DRAW)) {
            query.setString(1, sequence.schema());
            query.setString(2, sequence.name());
            try (ResultSet row = query.executeQuery()) {
                return row.next();
            }
        }
    }
}
