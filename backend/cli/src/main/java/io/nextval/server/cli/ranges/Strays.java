package io.nextval.server.cli.ranges;

import static io.nextval.rules.SqlQuotes.postgresLiteral;

import io.nextval.jdbc.queries.Jdbc;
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
import java.util.stream.Collectors;

/**
 * Finds the least id that a copied or a late sequence has issued itself. Copies and migrations
 * bring rows with them, which are no damage. One thread.
 */
record Strays(List<Database> databases, Group group, Holding holding) {
    /** No more rows are compared, because the sequence waits for its range meanwhile. */
    private static final int ROWS_MAX = 50_000;

    private static final String ROWS =
            "SELECT t.%1$s, md5(to_jsonb(t.*)::text) FROM %2$s t WHERE t.%1$s %3$s";

    /**
     * The age of a copy: a dump creates the sequences, then the rows, and then the indexes, and
     * CREATE DATABASE records the owners anew. An age beyond 2^31 transactions is negative.
     */
    private static final String AGE_OF_COPY =
            """
            (SELECT min(a) FROM (VALUES (%1$s), ((
                SELECT max(age(d.xmin)) FROM pg_catalog.pg_depend d
                JOIN pg_catalog.pg_class c ON c.oid = objid AND classid = c.tableoid
                WHERE relkind = 'i' AND relnamespace <> 'pg_toast'::regnamespace AND age(d.xmin) <= %1$s)), ((
                SELECT max(age(xmin)) FROM pg_catalog.pg_shdepend WHERE dbid = %2$s))) v (a)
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

    private record Row(long id, String digest) {}

    /** Whether a sequence has been used, and none of its ids can be its own. */
    static boolean isSuspect(Reading reading, Holding holding) {
        return holding.position().called()
                && !holding.isHolder()
                && new Damage(reading).isStray(holding);
    }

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
        boolean isCopy = holding.claim() != null;
        // The migration that creates a sequence may fill a column from it, or only rewrite it.
        List<Row> rows =
                own(
                        column,
                        isCopy ? "< " + AGE_OF_COPY.formatted(age, site().oid()) : "= " + age,
                        ROWS_MAX);
        Map<Long, Set<String>> elsewhere = elsewhere(rows);
        Long first = isCopy && rows.size() == ROWS_MAX ? (Long) rows.get(ROWS_MAX - 1).id() : null;
        for (Row row : rows) {
            Set<String> digests = elsewhere.get(row.id());
            if (digests == null ? isCopy : !digests.contains(row.digest())) {
                first = row.id();
                break;
            }
        }
        for (Row later : isCopy ? List.<Row>of() : own(column, "< " + age, 1)) {
            first = first == null ? later.id() : Math.min(first, later.id());
        }
        return first;
    }

    /** Returns the first rows that the sequence may have filled, of this age in transactions. */
    private List<Row> own(LocalColumn column, String age, int limit) throws SQLException {
        return rows(
                site(),
                column,
                "BETWEEN %s AND %s AND age(t.xmin) %s ORDER BY 1 LIMIT %s"
                        .formatted(leastId(), holding.reach(holding.position()), age, limit));
    }

    /** Returns the digests of the rows that have these ids in the other databases. */
    private Map<Long, Set<String>> elsewhere(List<Row> own) throws SQLException {
        String ids =
                own.stream()
                        .map(row -> Long.toString(row.id()))
                        .collect(Collectors.joining(",", "= ANY ('{", "}'::bigint[])"));
        Map<Long, Set<String>> digests = new HashMap<>();
        for (Map.Entry<Site, Set<LocalColumn>> each : group.columns().entrySet()) {
            if (own.isEmpty() || each.getKey().equals(site())) {
                continue;
            }
            for (LocalColumn column : each.getValue()) {
                for (Row row : rows(each.getKey(), column, ids)) {
                    digests.computeIfAbsent(row.id(), id -> new HashSet<>()).add(row.digest());
                }
            }
        }
        return digests;
    }

    private List<Row> rows(Site site, LocalColumn column, String condition) throws SQLException {
        String query = ROWS.formatted(column.sql(), column.tableSql(), condition);
        Jdbc.Reader<Row> reader = row -> new Row(row.getLong(1), row.getString(2));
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
