package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.columns.TableName;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The user as whom a trigger runs in MySQL and MariaDB. If that user lacks a privilege, the
 * application's writes fail. Only grants on whole tables count, because a trigger needs more
 * columns than the numbering. A trigger gets no role in MariaDB, and only default roles in MySQL,
 * whichever roles a session has. One thread.
 *
 * @param account as {@code user@host}
 */
record Definer(TargetTable target, MySqlDialect dialect, String account) {
    private static final int NO_SUCH_USER = 1141;

    private static final String DEFAULT_ROLES =
            "SELECT CONCAT(default_role_user, '@', default_role_host) FROM mysql.default_roles WHERE CONCAT(user, '@', host) = ?";

    /** A user sees its own default roles without a privilege for the database mysql. */
    private static final String OWN_DEFAULT_ROLES =
            "SELECT CONCAT(role_name, '@', role_host) FROM information_schema.applicable_roles WHERE is_default = 'YES'";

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
        Grants grants = grants();
        if (grants == null) {
            return lacking;
        }
        List<String> needed = new ArrayList<>(List.of("TRIGGER"));
        if (source.contains("NEW.") || source.contains("OLD.")) {
            needed.add("SELECT");
        }
        if (source.contains("SET NEW.")) {
            needed.add("UPDATE");
        }
        for (String privilege : needed) {
            if (!has(grants, privilege, target.table())) {
                lacking.add(privilege + " ON " + target.table());
            }
        }
        for (String table : Privileges.tablesIn(source)) {
            if (target.session().accepts("SELECT 1 FROM " + table + " WHERE 1 = 0")
                    && !has(grants, "SELECT", table)) {
                lacking.add("SELECT ON " + table);
            }
        }
        return lacking;
    }

    private boolean has(Grants grants, String privilege, String table) throws SQLException {
        TableName name = Objects.requireNonNull(TableName.parse(table));
        String schema = name.schema();
        if (schema == null) {
            schema = target.catalog().relation().schema();
        }
        Set<String> held =
                grants.on(
                        schema == null ? "DATABASE()" : dialect.literal(schema),
                        name.name(),
                        false);
        return held.contains(privilege) || held.contains(Grants.ALL);
    }

    /** Returns null if the session cannot see all that a trigger gets. */
    private @Nullable Grants grants() throws SQLException {
        String show = "SHOW GRANTS FOR " + quoted(account);
        try {
            List<String> roles = roles().stream().map(row -> quoted(row.get(0))).toList();
            String using = roles.isEmpty() ? "" : " USING " + String.join(", ", roles);
            return new Grants(target, target.session().rows(show + using));
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return e.getErrorCode() == NO_SUCH_USER ? new Grants(target, List.of()) : null;
        }
    }

    private List<List<String>> roles() throws SQLException {
        if (dialect.isMariaDb()) {
            return List.of();
        }
        return account.equals(ofSession(target, dialect).account)
                ? target.session().rows(OWN_DEFAULT_ROLES)
                : target.session().rows(DEFAULT_ROLES, List.of(account));
    }

    /** A role of MariaDB has no host. */
    private String quoted(String name) {
        int at = name.lastIndexOf('@');
        String host = name.substring(at + 1);
        return dialect.quoted(name.substring(0, Math.max(at, 0)))
                + (host.isEmpty() ? "" : '@' + dialect.quoted(host));
    }
}
