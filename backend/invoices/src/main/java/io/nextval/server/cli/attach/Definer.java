package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.columns.TableName;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The user as whom a trigger runs in MySQL and MariaDB. If that user lacks a privilege, the
 * application's writes fail. Only its own grants on whole tables count: a trigger needs more
 * columns than the numbering, and gets no role in MariaDB, and only default roles in MySQL. One
 * thread.
 *
 * @param account as {@code user@host}
 */
record Definer(TargetTable target, MySqlDialect dialect, String account) {
    /** A user sees its own grants, or those of all users, among which a dropped one has none. */
    private static final String IS_VISIBLE =
            """
            (SELECT count(DISTINCT grantee) > 1 OR max(grantee) = %s \
            FROM information_schema.user_privileges)""";

    private static final String GRANTS =
            """
            SELECT privilege_type FROM information_schema.user_privileges WHERE grantee = %1$s \
            UNION SELECT privilege_type FROM information_schema.schema_privileges \
            WHERE grantee = %1$s AND %2$s LIKE table_schema \
            UNION SELECT privilege_type FROM information_schema.table_privileges \
            WHERE grantee = %1$s AND table_schema = %2$s AND table_name = %3$s""";

    /** The user who defines the triggers that the command creates. */
    static Definer ofSession(TargetTable target, MySqlDialect dialect) throws SQLException {
        return new Definer(
                target, dialect, target.session().rows("SELECT CURRENT_USER()").get(0).get(0));
    }

    /**
     * Returns the privileges that a trigger needs and the user lacks, such as {@code UPDATE ON
     * invoice}. It returns none if the session may not see the user's grants.
     */
    List<String> lacks(String source) throws SQLException {
        List<String> lacking = new ArrayList<>();
        if (!target.session().holds(IS_VISIBLE.formatted(grantee()))) {
            return lacking;
        }
        List<String> needed = new ArrayList<>(List.of("TRIGGER"));
        if (source.contains("NEW.")) {
            needed.add("SELECT");
        }
        if (source.contains("SET NEW.")) {
            needed.add("UPDATE");
        }
        needed.removeAll(grantsOn(target.table()));
        needed.forEach(privilege -> lacking.add(privilege + " ON " + target.table()));
        for (String table : Privileges.tablesIn(source)) {
            if (target.session().accepts("SELECT 1 FROM " + table + " WHERE 1 = 0")
                    && !grantsOn(table).contains("SELECT")) {
                lacking.add("SELECT ON " + table);
            }
        }
        return lacking;
    }

    private List<String> grantsOn(String table) throws SQLException {
        TableName name = Objects.requireNonNull(TableName.parse(table));
        String schema = name.schema();
        if (schema == null) {
            schema = target.catalog().relation().schema();
        }
        String sql =
                GRANTS.formatted(
                        grantee(),
                        schema == null ? "DATABASE()" : dialect.literal(schema),
                        dialect.literal(name.name()));
        return target.session().rows(sql).stream().map(row -> row.get(0)).toList();
    }

    private String grantee() {
        return dialect.literal(account.replaceFirst("(?s)(.*)@(.*)", "'$1'@'$2'"));
    }
}
