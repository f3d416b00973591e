package io.nextval.server.cli.ranges;

import static io.nextval.rules.SqlQuotes.postgresLiteral;

import io.nextval.server.cli.ids.LocalCatalog;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ranges.Batch.Query;
import io.nextval.server.cli.ranges.Batch.Results;
import io.nextval.server.cli.ranges.Holding.Position;
import io.nextval.server.cli.ranges.Holding.Settings;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.ranges.Reading.Stored;
import io.nextval.sql.model.QualifiedName;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The queries that read the sequences and ids of a database. Stateless. */
final class Queries {
    /** The age of a relation in transactions. ALTER replaces its other rows in the catalog. */
    static final String AGE =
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

    /** With an index, each maximum is one lookup. Without one, a single scan finds them all. */
    private static final String STORED =
            """
            SELECT CASE WHEN EXISTS (
                       SELECT FROM pg_catalog.pg_index
                       JOIN pg_catalog.pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
                       WHERE indrelid = %s::regclass AND attname = %s AND indpred IS NULL)
                   THEN ARRAY[%s] ELSE (SELECT ARRAY[%s] FROM %s) END""";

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
    static Query<Holding> holding(Member member) {
        LocalSequence sequence = member.sequence();
        String sql =
                member.exists()
                        ? "SELECT last_value, is_called FROM %s WHERE tableoid = %s; "
                                        .formatted(sequence.sql(), sequence.oid())
                                + SETTINGS.formatted(AGE.formatted(sequence.oid()), sequence.oid())
                        : "SELECT 1, false; SELECT 1, 1, %s, 1, false, NULL, now(), false"
                                .formatted(sequence.maxValue());
        return new Query<>(sql, null, results -> holding(member, results));
    }

    private static Holding holding(Member member, Results results) throws SQLException {
        ResultSet row = results.next();
        Position position = new Position(row.getLong(1), row.getBoolean(2));
        row = results.next();
        Settings settings =
                new Settings(
                        row.getLong(1),
                        new Span(row.getLong(2), row.getLong(3)),
                        row.getLong(4),
                        row.getBoolean(5),
                        row.getString(6));
        return new Holding(
                member, settings, position, row.getBoolean(8), row.getTimestamp(7).toInstant());
    }

    static Query<Stored> stored(Site site, LocalColumn column, List<Span> ranges) {
        StringJoiner lookups = new StringJoiner(", ");
        StringJoiner filters = new StringJoiner(", ");
        List<String> conditions = new ArrayList<>(List.of("true"));
        ranges.forEach(
                range ->
                        conditions.add(
                                "%s BETWEEN %s AND %s"
                                        .formatted(column.sql(), range.first(), range.last())));
        String id = "least(coalesce(%s, 0), " + Long.MAX_VALUE + ")::bigint";
        for (String condition : conditions) {
            lookups.add(
                    id.formatted(
                            "(SELECT max(%s) FROM %s WHERE %s)"
                                    .formatted(column.sql(), column.tableSql(), condition)));
            filters.add(
                    id.formatted("max(%s) FILTER (WHERE %s)".formatted(column.sql(), condition)));
        }
        return new Query<>(
                STORED.formatted(
                        postgresLiteral(column.tableSql()),
                        postgresLiteral(column.name()),
                        lookups,
                        filters,
                        column.tableSql()),
                column.tableSql(),
                results -> {
                    Long[] ids = (Long[]) results.next().getArray(1).getArray();
                    Map<Span, Long> within = new HashMap<>();
                    for (int i = 0; i < ranges.size(); i++) {
                        if (ids[i + 1] > 0) {
                            within.put(ranges.get(i), ids[i + 1]);
                        }
                    }
                    return new Stored(site, column, ids[0], within);
                });
    }

    /** Whether one of these sequences has passed the middle of its range. It yields to any lock. */
    static boolean hasPassedHalf(Statement statement, List<Holding> holdings) throws SQLException {
        StringJoiner query = new StringJoiner(" UNION ALL ", "SELECT EXISTS (", ")");
        for (Holding holding : holdings) {
            Span bounds = holding.settings().bounds();
            query.add(
                    "SELECT FROM %s WHERE last_value > %s"
                            .formatted(
                                    holding.member().sequence().sql(),
                                    bounds.first() + bounds.size() / 2));
        }
        statement.execute("SET LOCAL lock_timeout = 50");
        return Database.one(statement, query.toString(), row -> row.getBoolean(1));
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
