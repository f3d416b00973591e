package io.nextval.numbering.sql;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Selects the final rows without a number, on the primary. Thread-safe.
 *
 * <p><b>Dead index entries.</b> In PostgreSQL, each numbered row leaves an entry in the index of
 * the waiting rows until the next vacuum. A bitmap scan visits the rows of all these entries in
 * every search. Only a plain index scan marks them as dead, so that all later scans skip them. So
 * the search is repeated as such a scan once many numbers were stored, and more than still wait,
 * and at long intervals for the entries that an old transaction has kept alive.
 */
final class DueSearch {
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Lasts for the transaction. The cost of a disabled scan would trigger a compilation. */
    private static final String INDEX_SCANS_ONLY =
            "SELECT set_config(name, 'off', true) FROM pg_settings WHERE name IN ('enable_bitmapscan', 'enable_seqscan', 'jit')";

    private final Database database;
    private final TableDescription table;
    private final RowQueries queries;
    private final AtomicLong storedSinceSweep = new AtomicLong();
    private volatile long sweepNanos = System.nanoTime();
    private volatile @Nullable String hint;

    DueSearch(Database database, TableDescription table, RowQueries queries) {
        this.database = database;
        this.table = table;
        this.queries = queries;
    }

    /**
     * @param condition begins with AND, unless it is empty
     * @param ids the values of its parameters
     * @param limit 0 for none
     */
    List<Document> select(String condition, List<Object> ids, String order, int limit)
            throws SQLException {
        String start = start(condition);
        return database.selectOnPrimary(
                pin ->
                        connection ->
                                queries.select(
                                        connection,
                                        start + pin + " ORDER BY " + order,
                                        ids,
                                        limit));
    }

    private String start(String condition) throws SQLException {
        return "SELECT %s FROM %s%s WHERE %s AND %s%s"
                .formatted(
                        queries.columns(false),
                        table.table(),
                        hint(),
                        table.lacksNumber(),
                        table.isFinal(),
                        condition);
    }

    /** SQL Server's reads wait for every open insert, unless it reads from snapshots. */
    private String hint() throws SQLException {
        String known = hint;
        if (known == null) {
            known = " WITH (READPAST)";
            if (!database.product().equals("Microsoft SQL Server")
                    || !database.accepts(
                            "SELECT 1 FROM " + table.table() + known + " WHERE 1 = 0")) {
                known = "";
            }
            hint = known;
        }
        return known;
    }

    void stored(int rows) {
        storedSinceSweep.addAndGet(rows);
    }

    /** Call it after a search that has stayed below its limit, with the rows that it has found. */
    void sweepIfDue(String order, int limit, int found) throws SQLException {
        long now = System.nanoTime();
        if ((now - sweepNanos < 0 && storedSinceSweep.get() < Math.max(found, Batches.ROWS_MAX))
                || !database.isPostgres()) {
            return;
        }
        sweepNanos = now + SWEEP_NANOS;
        storedSinceSweep.set(0);
        // With the text of the search, it would also get the cached plan of the search.
        String sql = start("") + " ORDER BY " + order + " /* sweep */";
        try {
            List<Document> unused =
                    database.onPrimary(
                            connection -> {
                                Jdbc.execute(connection, INDEX_SCANS_ONLY);
                                return queries.select(connection, sql, List.of(), limit);
                            });
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            // A server that only speaks PostgreSQL's protocol may lack these settings.
        }
    }
}
