package io.nextval.server.cli.ranges;

import static io.nextval.rules.SqlQuotes.postgresLiteral;

import io.nextval.server.cli.ids.LocalCatalog;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Holding.Position;
import io.nextval.server.cli.ranges.Holding.Settings;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.ranges.Reading.Stored;
import io.nextval.server.cli.tables.PrimaryCheck;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The queries that read the sequences and ids of a database. Stateless. */
final class Queries {
    /** The age of a relation in transactions. ALTER replaces its other rows in the catalog. */
    private static final String AGE =
            """
            (SELECT max(age(xmin)) FROM pg_catalog.pg_depend
             WHERE classid = 'pg_catalog.pg_class'::regclass AND objid IN (%s))""";

    private static final String SETTINGS =
            """
            SELECT seqstart, seqmin, seqmax, seqincrement, seqcycle, comment, now(),
                   CASE WHEN comment LIKE '%%[nextval range: %%' THEN false
                        ELSE %s < (SELECT max(age(xmin)) FROM pg_catalog.pg_description
                                   WHERE description LIKE '%%[nextval range: %%') END
            FROM pg_catalog.pg_sequence, obj_description(seqrelid, 'pg_class') AS comment
            WHERE seqrelid = %s""";

    /** A copy or a migration writes its rows no later than it creates these. */
    private static final String FIRST_NEW_ROW =
            """
            SELECT %1$s FROM %2$s
            WHERE %1$s BETWEEN %3$s AND %4$s AND age(xmin) < (
                SELECT min(a) FROM (VALUES (%5$s), (%6$s), ((
                    SELECT age(xmin) FROM pg_catalog.pg_database WHERE datname = current_database()))) v (a)
                WHERE a >= 0)
            ORDER BY 1 LIMIT 1""";

    /**
     * Whether this server has inserted into a table. Its statistics lag by seconds, and the last
     * checkpoint covers those. Recovery leaves {@code log_cnt} at 0.
     */
    private static final String HAS_INSERTED =
            """
            SELECT EXISTS (SELECT FROM (SELECT relid FROM pg_partition_tree(%1$s) UNION SELECT %1$s) t
                           WHERE pg_stat_get_tuples_inserted(relid) > 0)
                OR (SELECT log_cnt > 0 FROM %2$s) AND EXISTS (
                    SELECT FROM %3$s WHERE %4$s BETWEEN %5$s AND %6$s AND age(xmin) <= (
                        SELECT age(split_part(next_xid, ':', 2)::xid) FROM pg_control_checkpoint()))""";

    /** A change of a parent's default reaches its partitions and children. */
    private static final String RESERVED =
            """
            WITH reserved AS (
                SELECT f.adrelid AS relation, f.adnum AS number, c.oid AS tickets
                FROM pg_catalog.pg_depend d
                JOIN pg_catalog.pg_attrdef f
                    ON d.classid = 'pg_catalog.pg_attrdef'::regclass AND f.oid = d.objid
                JOIN pg_catalog.pg_class c
                    ON d.refclassid = 'pg_catalog.pg_class'::regclass AND c.oid = d.refobjid
                WHERE c.relnamespace = to_regnamespace('id_reserve')
                  AND starts_with(c.relname, 'tickets_'))
            SELECT r.*, obj_description(tickets, 'pg_class')::jsonb ->> 'schema' AS source_schema,
                   obj_description(tickets, 'pg_class')::jsonb ->> 'name' AS source_name
            FROM reserved r
            WHERE NOT EXISTS (
                SELECT FROM pg_catalog.pg_inherits i
                JOIN reserved p ON p.relation = i.inhparent AND p.tickets = r.tickets
                WHERE i.inhrelid = r.relation)""";

    private Queries() {}

    /** Reads the position first, so that settings that have not changed since belong to it. */
    static Holding holding(Statement statement, Member member) throws SQLException {
        LocalSequence sequence = member.sequence();
        if (!member.exists()) {
            return new Holding(
                    member,
                    new Settings(1, new Span(1, sequence.maxValue()), 1, false, null),
                    new Position(1, false),
                    false,
                    Database.one(
                            statement, "SELECT now()", row -> row.getTimestamp(1).toInstant()));
        }
        Position position =
                Database.one(
                        statement,
                        "SELECT last_value, is_called FROM %s WHERE tableoid = %s"
                                .formatted(sequence.sql(), sequence.oid()),
                        row -> new Position(row.getLong(1), row.getBoolean(2)));
        return Database.one(
                statement,
                SETTINGS.formatted(AGE.formatted(sequence.oid()), sequence.oid()),
                row -> {
                    Settings settings =
                            new Settings(
                                    row.getLong(1),
                                    new Span(row.getLong(2), row.getLong(3)),
                                    row.getLong(4),
                                    row.getBoolean(5),
                                    row.getString(6));
                    Instant now = row.getTimestamp(7).toInstant();
                    return new Holding(member, settings, position, row.getBoolean(8), now);
                });
    }

    static Stored stored(Statement statement, Site site, LocalColumn column, List<Span> ranges)
            throws SQLException {
        String from = " FROM " + column.tableSql();
        PrimaryCheck.requireAllRows(statement.getConnection(), "SELECT 1" + from);
        String max =
                "SELECT least(coalesce(max(%s), 0), %s)".formatted(column.sql(), Long.MAX_VALUE);
        String query =
                ranges.stream()
                        .map(
                                range ->
                                        ", (%s%s WHERE %s BETWEEN %s AND %s)"
                                                .formatted(
                                                        max,
                                                        from,
                                                        column.sql(),
                                                        range.first(),
                                                        range.last()))
                        .collect(
                                Collectors.joining(
                                        "", "SELECT unnest(ARRAY[(" + max + from + ")", "])"));
        List<Long> ids = Database.all(statement, query, row -> row.getLong(1));
        Map<Span, Long> within = new HashMap<>();
        for (int i = 0; i < ranges.size(); i++) {
            if (ids.get(i + 1) > 0) {
                within.put(ranges.get(i), ids.get(i + 1));
            }
        }
        return new Stored(site, column, ids.get(0), within);
    }

    /** Returns the least id that a sequence has issued since its creation or its copy. */
    static Optional<Long> firstIssued(Statement statement, Holding holding) throws SQLException {
        Member member = holding.member();
        RangeRecord record = holding.record();
        boolean hasSameFiles = record != null && record.databaseOid() == member.site().oid();
        long least = leastId(holding);
        long reach = holding.reach(holding.position());
        List<Long> firsts = new ArrayList<>();
        for (LocalColumn column : member.columns()) {
            String table = postgresLiteral(column.tableSql()) + "::regclass";
            String hasInserted =
                    HAS_INSERTED.formatted(
                            table,
                            member.sequence().sql(),
                            column.tableSql(),
                            column.sql(),
                            least,
                            reach);
            if (hasSameFiles && !Database.one(statement, hasInserted, row -> row.getBoolean(1))) {
                continue;
            }
            String indexes = "SELECT indexrelid FROM pg_catalog.pg_index WHERE indrelid = " + table;
            String query =
                    FIRST_NEW_ROW.formatted(
                            column.sql(),
                            column.tableSql(),
                            least,
                            reach,
                            AGE.formatted(member.sequence().oid()),
                            AGE.formatted(indexes));
            firsts.addAll(Database.all(statement, query, row -> row.getLong(1)));
        }
        return firsts.stream().min(Comparator.naturalOrder());
    }

    /** Returns the least id that a sequence can have issued with its present bounds. */
    static long leastId(Holding holding) {
        Span range = holding.claim();
        return range != null && holding.isInside()
                ? range.first()
                : holding.settings().bounds().first();
    }

    /** Returns the columns that draw from {@code id_reserve.sql}, with the cluster's sequences. */
    static Map<LocalColumn, QualifiedName> reserved(Statement statement) throws SQLException {
        Map<LocalColumn, QualifiedName> reserved = new LinkedHashMap<>();
        Database.all(
                        statement,
                        LocalCatalog.DESCRIBED.formatted(RESERVED),
                        row ->
                                Map.entry(
                                        LocalCatalog.column(row),
                                        new QualifiedName(
                                                row.getString("source_schema"),
                                                row.getString("source_name"))))
                .forEach(each -> reserved.put(each.getKey(), each.getValue()));
        return reserved;
    }
}
