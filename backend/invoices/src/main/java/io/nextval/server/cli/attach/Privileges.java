package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Grants.ALL;

import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.tables.PrimaryCheck;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads from the catalog whether the user may run the migration on this server, and whether the
 * guard has the privileges that it needs. One thread.
 */
final class Privileges {
    /** MySQL's errors for a missing privilege, a read-only server, and a trigger without SUPER. */
    private static final List<Integer> MYSQL_DENIED =
            List.of(1044, 1142, 1143, 1227, 1290, 1419, 1792);

    private static final int SQLITE_READ_ONLY = 8;
    private static final String POSTGRES =
            """
            SELECT unnest(ARRAY[CASE WHEN pg_has_role(relowner, 'USAGE') THEN 'ALTER' END, \
            CASE WHEN has_schema_privilege(relnamespace, 'CREATE') THEN 'CREATE' END, \
            CASE WHEN has_table_privilege(oid, 'TRIGGER') THEN 'TRIGGER' END, \
            CASE WHEN has_any_column_privilege(oid, 'UPDATE') THEN 'UPDATE' END]) FROM pg_class WHERE oid = to_regclass(%s)""";

    /** Checks the logins, and each role that a login can assume but does not inherit. */
    private static final String WRITERS_WITHOUT_SELECT =
            """
            SELECT quote_ident(rolname) FROM pg_roles r, pg_class c WHERE c.oid = to_regclass(%s) \
            AND (r.rolcanlogin OR EXISTS (SELECT 1 FROM pg_roles l WHERE l.rolcanlogin AND NOT pg_has_role(l.oid, r.oid, 'USAGE') \
            AND pg_has_role(l.oid, r.oid, CASE WHEN current_setting('server_version_num')::int >= 160000 THEN 'SET' ELSE 'MEMBER' END))) \
            AND has_any_column_privilege(r.oid, to_regclass(%s), 'INSERT, UPDATE') AND NOT (has_any_column_privilege(r.oid, c.oid, 'SELECT') \
            AND has_schema_privilege(r.oid, relnamespace, 'USAGE')) ORDER BY 1""";

    private static final Pattern READ_TABLE =
            Pattern.compile(
                    "(?i)(?<!DISTINCT )\\b(?:FROM|JOIN)\\s++(%1$s(?:\\.%1$s)?)"
                            .formatted("(?:\"[^\"]++\"|`[^`]++`|\\p{L}[\\p{L}\\d_$]*+)"));

    private final TargetTable target;
    private final Session session;
    private final Set<String> held = new HashSet<>();

    Privileges(TargetTable target) throws SQLException {
        this.target = target;
        this.session = target.session();
        if (target.dialect() instanceof PostgresDialect postgres) {
            session.values(POSTGRES.formatted(postgres.literal(target.table())))
                    .forEach(each -> held.add(each.toString()));
        } else if (target.dialect() instanceof MySqlDialect mySql
                && session.accepts("SHOW GRANTS")) {
            Relation relation = target.catalog().relation();
            held.addAll(
                    new Grants(target, session.rows("SHOW GRANTS"))
                            .on(mySql.schema(relation), relation.name(), true));
        } else { // SQLite has no privileges, and neither has a server with --skip-grant-tables
            held.addAll(List.of(ALL, "SUPER"));
        }
    }

    /** Whether an error says that the user or the server may not write. */
    static boolean isDenied(TargetTable target, SQLException e) {
        if (target.dialect() instanceof PostgresDialect) {
            return String.valueOf(e.getSQLState()).matches("42501|25006");
        }
        return target.dialect() instanceof MySqlDialect
                ? MYSQL_DENIED.contains(e.getErrorCode())
                : e.getErrorCode() == SQLITE_READ_ONLY;
    }

    /** MySQL and MariaDB hide the triggers of a table from other users. */
    boolean showTriggers() {
        return target.dialect() instanceof PostgresDialect || has("TRIGGER");
    }

    private boolean logRefusesTriggers() throws SQLException {
        return target.dialect() instanceof MySqlDialect
                && has("TRIGGER")
                && Collections.disjoint(held, List.of("SUPER", "SET_USER_ID", "SET_ANY_DEFINER"))
                && session.holds("@@log_bin AND NOT @@log_bin_trust_function_creators");
    }

    private boolean has(String privilege) {
        return held.contains(privilege) || held.contains(ALL);
    }

    /**
     * Reports the privileges that the steps need and the user lacks. Without --apply, another user
     * may run the steps later, and on another server, so a note says what --apply would refuse.
     */
    void check(Migration migration, boolean applies, Findings findings) throws SQLException {
        List<Step> steps = migration.effective();
        Set<String> lacking = new TreeSet<>();
        steps.forEach(step -> step.statements().forEach(sql -> lacking.addAll(neededFor(sql))));
        if (lacking.contains("TRIGGER") && logRefusesTriggers()) {
            findings.harms.add(
                    "the server has a binary log, and so refuses this user's triggers. Set log_bin_trust_function_creators = 1 on the server, or connect as a user with SUPER");
        }
        lacking.removeIf(this::has);
        Set<String> refusals = applies ? findings.harms : findings.notes;
        if (!lacking.isEmpty()) {
            refusals.add(
                    "the user may not run the migration, which needs the rights for %s. Connect as the table's owner, or let the owner run the migration"
                            .formatted(String.join(", ", lacking)));
        } else if (target.dialect() instanceof MySqlDialect mySql) {
            checkDefiner(Definer.ofSession(target, mySql), migration, findings);
        }
        if (isReplica()) {
            refusals.add(
                    "the server is a replica, or read-only as a replica is. Connect to the primary. If this is a promoted MySQL or MariaDB replica, run RESET REPLICA ALL on it");
        }
    }

    private void checkDefiner(Definer definer, Migration migration, Findings findings)
            throws SQLException {
        List<Step> steps = new ArrayList<>(migration.effective());
        if (has("TRIGGER")) { // otherwise the takeover stays unrecorded
            steps.addAll(migration.record());
        }
        Set<String> lacking = new TreeSet<>();
        for (Step step : steps) {
            for (String sql : step.statements()) {
                if (sql.startsWith("CREATE TRIGGER")) {
                    lacking.addAll(definer.lacks(sql));
                }
            }
        }
        if (!lacking.isEmpty()) {
            findings.harms.add(
                    "the new triggers would run as %s, who lacks %s, so the application's writes could fail. Grant that on the whole table to the user itself%s, or connect as another user"
                            .formatted(
                                    definer.account(),
                                    String.join(", ", lacking),
                                    definer.dialect().isMariaDb()
                                            ? ", not to a role"
                                            : " or to a default role"));
        }
    }

    /** In PostgreSQL, the guard reads the tables of its conditions as the user who writes. */
    void checkWriters(boolean notifies, Findings findings) throws SQLException {
        if (!(target.dialect() instanceof PostgresDialect postgres)) {
            return;
        }
        JdbcColumns columns = target.columns();
        String condition = notifies || columns.date() != null ? target.isFinal() : columns.where();
        for (String table : tablesIn(columns.series() + " " + columns.date() + " " + condition)) {
            String sql =
                    WRITERS_WITHOUT_SELECT.formatted(
                            postgres.literal(table), postgres.literal(target.table()));
            List<String> roles = session.rows(sql).stream().map(row -> row.get(0)).toList();
            if (!roles.isEmpty()) {
                findings.harms.add(
                        "the guard reads %s as the user who writes, so the writes of %s would fail. Grant SELECT on that table and USAGE on its schema to them, and to each role that they assume with SET ROLE"
                                .formatted(table, String.join(", ", roles)));
            }
        }
    }

    /** The names after FROM and JOIN. One in a call such as EXTRACT is a column. */
    static List<String> tablesIn(String sql) {
        return READ_TABLE.matcher(sql).results().map(found -> found.group(1)).distinct().toList();
    }

    private List<String> neededFor(String sql) {
        boolean isPostgres = target.dialect() instanceof PostgresDialect;
        if (sql.startsWith("UPDATE")) {
            return List.of("UPDATE");
        } else if (sql.startsWith("CREATE TRIGGER")) {
            return List.of("TRIGGER", "UPDATE"); // for the table's lock, and to assign to NEW
        } else if (sql.startsWith("CREATE")) {
            return sql.startsWith("CREATE FUNCTION")
                    ? List.of("CREATE")
                    : List.of("CREATE", "ALTER");
        }
        return List.of(sql.startsWith("DROP TRIGGER") && !isPostgres ? "TRIGGER" : "ALTER");
    }

    /** Whether MySQL or MariaDB keeps the user from seeing if the server replicates. */
    boolean hideReplication() throws SQLException {
        return target.dialect() instanceof MySqlDialect
                && !PrimaryCheck.showsReplication(session.connection());
    }

    private boolean isReplica() throws SQLException {
        return target.dialect() instanceof MySqlDialect
                ? PrimaryCheck.mySqlReplica(session.connection()) != null
                : target.dialect() instanceof PostgresDialect
                        && session.holds("current_setting('transaction_read_only') = 'on'");
    }
}
