package io.nextval.server.cli.ids;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sequences and foreign keys of a PostgreSQL database. Reading them needs no privilege, and
 * locks no sequence, but waits for a table that a migration has locked.
 *
 * @param foreignKeys for each column, those that refer to it
 */
public record LocalCatalog(
        List<LocalSequence> sequences, Map<LocalColumn, List<LocalColumn>> foreignKeys) {

    /**
     * Selects each {@code sequence} with the columns that take its values unchanged, as {@code
     * relation} and {@code number}. A column counts if its default is the bare {@code nextval} of
     * the sequence, or if it owns the sequence and has no default.
     */
    public static final String FILLED_COLUMNS =
            """
            SELECT objid AS sequence, refobjid AS relation, refobjsubid AS number
            FROM pg_catalog.pg_depend
            WHERE classid = 'pg_catalog.pg_class'::regclass
              AND refclassid = 'pg_catalog.pg_class'::regclass
              AND deptype IN ('a', 'i') AND refobjsubid > 0
              AND NOT EXISTS (SELECT FROM pg_catalog.pg_attrdef
                              WHERE adrelid = refobjid AND adnum = refobjsubid)
            UNION
            SELECT d.refobjid, f.adrelid, f.adnum
            FROM pg_catalog.pg_depend d
            JOIN pg_catalog.pg_attrdef f ON f.oid = d.objid
            WHERE d.classid = 'pg_catalog.pg_attrdef'::regclass
              AND d.refclassid = 'pg_catalog.pg_class'::regclass
              AND pg_get_expr(f.adbin, f.adrelid)
                  ~ '^[(]*nextval[(]''([^'']|'''')*''::regclass[)]([)]|::[a-z ]+([(][0-9,]+[)])*)*$'
            """;

    /** Describes the columns that a query selects as {@code relation} and {@code number}. */
    public static final String DESCRIBED =
            """
            SELECT x.*, n.nspname, t.relname, a.attname, a.attidentity <> '' AS is_identity,
                   y.typcategory = 'N' AS is_number, pg_get_expr(f.adbin, f.adrelid) AS default_sql,
                   CASE y.typoutput::text
                       WHEN 'int2out' THEN 'smallint'
                       WHEN 'int4out' THEN 'integer'
                       WHEN 'int8out' THEN 'bigint'
                       WHEN 'numeric_out'
                           THEN format_type('numeric'::regtype, greatest(a.atttypmod, y.typtypmod))
                       ELSE format_type(y.oid, a.atttypmod) END AS type
            FROM (%s) x
            JOIN pg_catalog.pg_class t ON t.oid = x.relation
            JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace
            JOIN pg_catalog.pg_attribute a ON a.attrelid = x.relation AND a.attnum = x.number
            JOIN pg_catalog.pg_type y ON y.oid = a.atttypid
            LEFT JOIN pg_catalog.pg_attrdef f ON f.adrelid = x.relation AND f.adnum = x.number
            WHERE t.relpersistence <> 't'
            ORDER BY n.nspname, t.relname, a.attname\
            """;

    /** A parent's rows include those of its partitions and children. */
    private static final String FILLED =
            """
            WITH filled AS (%s)
            SELECT c.* FROM filled c JOIN pg_catalog.pg_sequence ON seqrelid = c.sequence
            WHERE NOT EXISTS (
                SELECT FROM pg_catalog.pg_inherits i
                JOIN filled p ON p.relation = i.inhparent AND p.sequence = c.sequence
                WHERE i.inhrelid = c.relation)\
            """
                    .formatted(FILLED_COLUMNS);

    private static final String OWNERS =
            """
            SELECT d.objid AS sequence, d.refobjid AS relation, d.refobjsubid AS number
            FROM pg_catalog.pg_depend d JOIN pg_catalog.pg_sequence ON seqrelid = d.objid
            WHERE d.classid = 'pg_catalog.pg_class'::regclass AND d.refclassid = d.classid
              AND d.deptype IN ('a', 'i')
              AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend e
                              WHERE e.classid = d.classid AND e.objid = d.refobjid
                                AND e.deptype = 'e')\
            """;

    /** Has two rows with the same {@code pair} for each column of a foreign key. */
    private static final String FOREIGN_KEYS =
            """
            SELECT c.oid || '.' || k.place AS pair, e.*
            FROM pg_catalog.pg_constraint c,
                 unnest(c.conkey, c.confkey) WITH ORDINALITY k (referring, referred, place),
                 LATERAL (VALUES (true, c.conrelid, k.referring), (false, c.confrelid, k.referred))
                     e (refers, relation, number)
            WHERE c.contype = 'f'\
            """;

    /** Unlike {@code to_regclass}, it does not fail without the privilege for the schema. */
    private static final String NAMED =
            """
            SELECT attrelid AS relation, attnum AS number
            FROM pg_catalog.pg_attribute
            JOIN pg_catalog.pg_class c ON c.oid = attrelid
            JOIN pg_catalog.pg_namespace s ON s.oid = c.relnamespace
            WHERE coalesce(s.nspname = ?::name, pg_table_is_visible(c.oid))
              AND c.relname = ?::name AND attname = ?::name\
            """;

    private static final String SEQUENCES =
            """
            SELECT s.*, n.nspname, c.relname, format_type(s.seqtypid, NULL) AS type,
                   obj_description(c.oid, 'pg_class') AS comment,
                   pg_has_role(c.relowner, 'USAGE') AS may_alter,
                   EXISTS (SELECT FROM pg_catalog.pg_depend d
                           WHERE d.classid = c.tableoid AND d.objid = c.oid AND d.deptype = 'e'
                           UNION ALL
                           SELECT FROM pg_catalog.pg_depend d JOIN pg_catalog.pg_depend e
                               ON e.classid = d.refclassid AND e.objid = d.refobjid
                           WHERE d.classid = c.tableoid AND d.objid = c.oid
                             AND d.deptype IN ('a', 'i') AND e.deptype = 'e') AS of_extension
            FROM pg_catalog.pg_sequence s
            JOIN pg_catalog.pg_class c ON c.oid = s.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relpersistence <> 't'
            ORDER BY n.nspname, c.relname\
            """;

    public static LocalCatalog read(Connection database) throws SQLException {
        Map<Long, LocalColumn> owners = new HashMap<>();
        Jdbc.forEach(
                database,
                DESCRIBED.formatted(OWNERS),
                row -> owners.put(row.getLong("sequence"), column(row)));
        Map<Long, List<LocalColumn>> filled = new HashMap<>();
        Jdbc.forEach(
                database,
                DESCRIBED.formatted(FILLED),
                row -> {
                    if (row.getBoolean("is_number")) {
                        filled.computeIfAbsent(row.getLong("sequence"), oid -> new ArrayList<>())
                                .add(column(row));
                    }
                });
        List<LocalSequence> sequences =
                Jdbc.list(database, SEQUENCES, row -> sequence(row, owners, filled));
        return new LocalCatalog(sequences, foreignKeys(database));
    }

    private static LocalSequence sequence(
            ResultSet row, Map<Long, LocalColumn> owners, Map<Long, List<LocalColumn>> filled)
            throws SQLException {
        long oid = row.getLong("seqrelid");
        return new LocalSequence(
                oid,
                new QualifiedName(row.getString("nspname"), row.getString("relname")),
                row.getString("type"),
                row.getLong("seqincrement"),
                row.getLong("seqmin"),
                row.getLong("seqmax"),
                row.getLong("seqcache"),
                row.getString("comment"),
                row.getBoolean("may_alter"),
                row.getBoolean("of_extension"),
                owners.get(oid),
                filled.getOrDefault(oid, List.of()));
    }

    private static Map<LocalColumn, List<LocalColumn>> foreignKeys(Connection database)
            throws SQLException {
        Map<String, LocalColumn> referring = new HashMap<>();
        Map<String, LocalColumn> referred = new HashMap<>();
        Jdbc.forEach(
                database,
                DESCRIBED.formatted(FOREIGN_KEYS),
                row ->
                        (row.getBoolean("refers") ? referring : referred)
                                .put(row.getString("pair"), column(row)));
        Map<LocalColumn, List<LocalColumn>> keys = new HashMap<>();
        referring.forEach(
                (pair, column) ->
                        keys.computeIfAbsent(referred.get(pair), target -> new ArrayList<>())
                                .add(column));
        return keys;
    }

    /** Returns the column that an id file names; null if the database lacks it. */
    static @Nullable LocalColumn find(Connection database, ColumnName name) throws SQLException {
        List<@Nullable String> parts = new ArrayList<>(name.stored(database.getMetaData()));
        if (parts.size() == 2) {
            parts.add(0, null);
        }
        return Jdbc.first(
                database, DESCRIBED.formatted(NAMED), LocalCatalog::column, parts.toArray());
    }

    /** Returns the other columns that refer to these, directly or not. */
    public List<LocalColumn> references(Collection<LocalColumn> columns) {
        List<LocalColumn> reached = new ArrayList<>(columns);
        for (int i = 0; i < reached.size(); i++) {
            for (LocalColumn each : foreignKeys.getOrDefault(reached.get(i), List.of())) {
                if (!reached.contains(each)) {
                    reached.add(each);
                }
            }
        }
        return List.copyOf(reached.subList(columns.size(), reached.size()));
    }

    /** Reads a row of {@link #DESCRIBED}. */
    public static LocalColumn column(ResultSet row) throws SQLException {
        return new LocalColumn(
                row.getString("nspname"),
                row.getString("relname"),
                row.getString("attname"),
                row.getString("type"),
                row.getBoolean("is_identity"),
                row.getString("default_sql"));
    }
}
