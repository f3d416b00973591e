package io.nextval.server.cli.ranges;

import static io.nextval.rules.SqlQuotes.postgresLiteral;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.ranges.Members.Group;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the least id that a copied or a late sequence has issued itself. A row that another
 * database has too, with the same content, is a copy or a seed, and so is no damage. One thread.
 */
record Strays(List<Database> databases, Group group, Holding holding) {
    private static final int PAGE_ROWS = 10_000;

    private static final String ROWS =
            """
            SELECT t.%1$s, md5(to_jsonb(t.*)::text), %5$s FROM %2$s t
            WHERE t.%1$s BETWEEN %3$s AND %4$s""";

    /**
     * The age of a copy: a dump's rows precede the table's first index, and CREATE DATABASE records
     * the owners anew. An age beyond 2^31 transactions is negative.
     */
    private static final String AGE_OF_COPY =
            """
            (SELECT min(a) FROM (VALUES (%s), (%s), ((
                SELECT max(age(xmin)) FROM pg_catalog.pg_shdepend WHERE dbid = %s))) v (a)
             WHERE a >= 0)""";

    /**
     * Whether this server has inserted into a table. Its statistics lag by seconds, and the last
     * checkpoint covers those.
     */
    private static final String HAS_INSERTED =
            """
            SELECT EXISTS (SELECT FROM (SELECT relid FROM pg_partition_tree(%1$s) UNION SELECT %1$s) t
                           WHERE pg_stat_get_tuples_inserted(relid) > 0)
                OR EXISTS (
                    SELECT FROM %2$s WHERE %3$s >= %4$s AND age(xmin) <= (
                        SELECT age(split_part(next_xid, ':', 2)::xid) FROM pg_control_checkpoint()))""";

    /**
     * @param isLater whether it was written after the transaction that created the sequence or the
     *     copy
     */
    private record Row(long id, String digest, boolean isLater) {}

    /** Returns null if the sequence has issued none, and its least id if a query fails. */
    @Nullable Long first() {
        Long least = null;
        try {
            for (LocalColumn column : holding.member().columns()) {
                Long first = mayHaveInserted(column) ? first(column) : null;
                if (first != null && (least == null || first < least)) {
                    least = first;
                }
            }
            return least;
        } catch (SQLException e) {
            return leastId();
        }
    }

    /** The catalog of a copy of a server's files does not show when it was made. */
    private boolean mayHaveInserted(LocalColumn column) throws SQLException {
        RangeRecord record = holding.record();
        String query =
                HAS_INSERTED.formatted(table(column), column.tableSql(), column.sql(), leastId());
        return record == null
                || record.databaseOid() != site().oid()
                || database(site()).read(s -> Database.one(s, query, row -> row.getBoolean(1)));
    }

    private @Nullable Long first(LocalColumn column) throws SQLException {
        String age = Queries.AGE.formatted(holding.member().sequence().oid());
        String indexes =
                "SELECT indexrelid FROM pg_catalog.pg_index WHERE indrelid = " + table(column);
        // The migration that creates a sequence may fill a column from it, or only rewrite it.
        String since =
                holding.claim() == null
                        ? "age(t.xmin) <= " + age
                        : "age(t.xmin) < "
                                + AGE_OF_COPY.formatted(
                                        age, Queries.AGE.formatted(indexes), site().oid());
        long reach = holding.reach(holding.position());
        for (long from = leastId(); ; ) {
            List<Row> page =
                    rows(
                            site(),
                            ROWS.formatted(
                                            column.sql(),
                                            column.tableSql(),
                                            from,
                                            reach,
                                            "age(t.xmin) < " + age)
                                    + " AND %s ORDER BY 1 LIMIT %s".formatted(since, PAGE_ROWS));
            if (page.isEmpty()) {
                return null;
            }
            long last = page.get(page.size() - 1).id();
            Map<Long, Set<String>> elsewhere = elsewhere(page.get(0).id(), last);
            for (Row row : page) {
                Set<String> digests = elsewhere.get(row.id());
                if (digests == null ? row.isLater() : !digests.contains(row.digest())) {
                    return row.id();
                }
            }
            from = Sizes.plus(last, 1);
        }
    }

    /** Returns the digests of the other databases' rows, by their ids. */
    private Map<Long, Set<String>> elsewhere(long first, long last) throws SQLException {
        Map<Long, Set<String>> digests = new HashMap<>();
        for (Map.Entry<Site, Set<LocalColumn>> each : group.columns().entrySet()) {
            for (LocalColumn column :
                    each.getKey().equals(site()) ? Set.<LocalColumn>of() : each.getValue()) {
                for (Row row :
                        rows(
                                each.getKey(),
                                ROWS.formatted(
                                        column.sql(), column.tableSql(), first, last, false))) {
                    digests.computeIfAbsent(row.id(), id -> new HashSet<>()).add(row.digest());
                }
            }
        }
        return digests;
    }

    private List<Row> rows(Site site, String query) throws SQLException {
        Database.Row<Row> reader =
                row -> new Row(row.getLong(1), row.getString(2), row.getBoolean(3));
        return database(site).read(statement -> Database.all(statement, query, reader));
    }

    /** Returns the least id that the sequence can have issued with its present bounds. */
    private long leastId() {
        Span range = holding.claim();
        return range != null && holding.isInside()
                ? range.first()
                : holding.settings().bounds().first();
    }

    private Site site() {
        return holding.member().site();
    }

    private Database database(Site site) {
        return databases.get(site.index());
    }

    private static String table(LocalColumn column) {
        return postgresLiteral(column.tableSql()) + "::regclass";
    }
}
