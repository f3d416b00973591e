package io.nextval.routing.database;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.routing.text.Router;
import io.nextval.routing.url.GlobalName;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Finds the columns whose default or identity draws from a local sequence with a listed name. The
 * database fills them without the driver, so they get numbers that the cluster also issues, unless
 * that sequence has a {@linkplain LocalRanges range}.
 */
public final class LocalDraws {
    private static final int ROWS_MAX = 10_000;
    private static final int PATTERNS_MAX = 50;

    /**
     * Follows the dependencies of identities, of defaults, and of the defaults of domains. A
     * default that names its sequence as text has no dependency. Only such a default is decompiled,
     * because that waits for locks on its table; 1574 is the fixed OID of {@code nextval}. A
     * sequence that has reached its cap fills no column. The query reads the position of capped
     * sequences only, because that takes a lock, which would also delay the move of a range.
     */
    static final String POSTGRESQL =
            """
            WITH defaults (tab, col, seq) AS (
              SELECT f.adrelid, f.adnum, d.refobjid FROM pg_catalog.pg_attrdef f
                JOIN pg_catalog.pg_depend d ON d.objid = f.oid AND d.refobjid <> f.adrelid
                 AND d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass),
            uses (tab, col, seq) AS (
              SELECT tab, col, seq FROM defaults
              UNION SELECT refobjid, refobjsubid, objid FROM pg_catalog.pg_depend
               WHERE classid = 'pg_class'::regclass AND refclassid = classid AND deptype = 'i'
              UNION SELECT a.attrelid, a.attnum, d.refobjid FROM pg_catalog.pg_depend d
                JOIN pg_catalog.pg_attribute a ON a.atttypid = d.objid AND NOT a.atthasdef
               WHERE d.classid = 'pg_type'::regclass AND d.refclassid = 'pg_class'::regclass
                 AND d.deptype = 'n'
              UNION SELECT adrelid, adnum, pg_catalog.to_regclass(substring(
                       pg_catalog.pg_get_expr(adbin, adrelid) FROM 'nextval[(][(]''([^'']+)'))::oid
                FROM pg_catalog.pg_attrdef
               WHERE adbin::text LIKE '%:funcid 1574 %'
                 AND (adrelid, adnum) NOT IN (SELECT tab, col FROM defaults))
            SELECT tn.nspname, t.relname, a.attname, sn.nspname, s.relname,
                   (SELECT CASE WHEN NOT seqcycle AND seqmax NOT IN (32767, 2147483647, 9223372036854775807)
                                 AND strpos(coalesce(note, ''), '[nextval range: ') = 0
                                 AND pg_catalog.has_sequence_privilege(seqrelid, 'SELECT, USAGE')
                                THEN pg_catalog.pg_sequence_last_value(seqrelid)
                                     = CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END END
                      FROM pg_catalog.pg_sequence WHERE seqrelid = s.oid) AS exhausted, note
              FROM uses u
              JOIN pg_catalog.pg_class s ON s.oid = u.seq AND s.relkind = 'S'
             CROSS JOIN pg_catalog.obj_description(s.oid, 'pg_class') note
              JOIN pg_catalog.pg_namespace sn ON sn.oid = s.relnamespace
              JOIN pg_catalog.pg_class t ON t.oid = u.tab AND t.relpersistence <> 't'
               AND t.relkind IN ('r', 'p', 'v', 'f')
              JOIN pg_catalog.pg_namespace tn ON tn.oid = t.relnamespace
              JOIN pg_catalog.pg_attribute a ON a.attrelid = u.tab AND a.attnum = u.col
             WHERE\s""";

    private static final String STANDARD =
            "SELECT table_schema, table_name, column_name, column_default"
                    + " FROM information_schema.columns WHERE lower(column_default) LIKE '%next%'";

    /** Oracle shows an identity as a default too. Its type LONG permits no condition. */
    private static final String ORACLE =
            "SELECT owner, table_name, column_name, data_default FROM all_tab_columns"
                    + " WHERE owner = sys_context('USERENV', 'CURRENT_SCHEMA')"
                    + " AND default_length > 0";

    /**
     * A column and the listed sequence that fills it.
     *
     * @param name as {@code schema.table.column}
     */
    public record Column(String name, GlobalName sequence) {
        @Override
        public String toString() {
            return name + " (" + sequence.name() + ')';
        }
    }

    private LocalDraws() {}

    /**
     * Returns the columns.
     *
     * @param timeoutSeconds the limit for the query, or 0 for none
     */
    public static List<Column> find(Connection database, Router router, int timeoutSeconds)
            throws SQLException {
        return switch (router.vendor()) {
            case POSTGRESQL -> byDependency(database, router, timeoutSeconds);
            case ORACLE -> byDefault(database, router, ORACLE, timeoutSeconds);
            case MARIADB ->
                    byDefault(
                            database,
                            router,
                            STANDARD + " AND table_schema = database()",
                            timeoutSeconds);
            case SQLSERVER, H2, NEXTVAL, OTHER ->
                    byDefault(database, router, STANDARD, timeoutSeconds);
        };
    }

    private static List<Column> byDependency(Connection database, Router router, int timeoutSeconds)
            throws SQLException {
        List<String> patterns = router.listed().likePatterns();
        if (patterns.size() > PATTERNS_MAX) {
            patterns = List.of("%");
        }
        String like = "lower(s.relname) LIKE ? ESCAPE '!'";
        String any = String.join(" OR ", Collections.nCopies(patterns.size(), like));
        List<Column> found = new ArrayList<>();
        try (PreparedStatement query = database.prepareStatement(POSTGRESQL + any)) {
            query.setQueryTimeout(timeoutSeconds);
            query.setMaxRows(ROWS_MAX);
            Jdbc.bind(query, patterns);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    GlobalName sequence =
                            router.listed().find(rows.getString(4), rows.getString(5));
                    if (sequence != null
                            && !rows.getBoolean("exhausted")
                            && !LocalRanges.isOf(rows.getString("note"), sequence)) {
                        found.add(new Column(column(rows), sequence));
                    }
                }
            }
        }
        return found;
    }

    private static List<Column> byDefault(
            Connection database, Router router, String sql, int timeoutSeconds)
            throws SQLException {
        PostgresTables tables = new PostgresTables(database, router.listed());
        List<Column> found = new ArrayList<>();
        try (PreparedStatement query = database.prepareStatement(sql)) {
            query.setQueryTimeout(timeoutSeconds);
            query.setMaxRows(ROWS_MAX);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    Router inSchema = router.in(router.naming().fold(rows.getString(1), true));
                    String column = column(rows);
                    for (GlobalName each : inSchema.drawnBy(rows.getString(4), tables)) {
                        found.add(new Column(column, each));
                    }
                }
            }
        }
        return found;
    }

    static String column(ResultSet row) throws SQLException {
        return row.getString(1) + '.' + row.getString(2) + '.' + row.getString(3);
    }
}
