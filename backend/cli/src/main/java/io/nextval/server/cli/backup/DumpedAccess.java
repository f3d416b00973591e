package io.nextval.server.cli.backup;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UserReference;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which users, roles and privileges on schemas of a dump a cluster gets.
 *
 * <p>A cluster is <em>in use</em> if it has a sequence, or if the dump was taken of it. What it
 * lacks may have been dropped or revoked on purpose, so it gets that only on request. A dump has
 * its users and schemas before its sequences, so an interrupted restore either is not in use yet,
 * or has all of them.
 */
public final class DumpedAccess {

    private final boolean givesAll;
    private final Set<String> users = new HashSet<>();
    private final Set<String> schemas = new HashSet<>();

    /** The statements about users and schemas that a dump of the cluster would have. */
    private final Set<String> present = new HashSet<>();

    /** The users that the dump has, and that the cluster lacks and does not get. */
    private final Set<String> missing = new HashSet<>();

    /** False if only a superuser could have read the cluster's users. */
    private boolean known = true;

    /**
     * Reads what the cluster has.
     *
     * @param requested whether the user has asked for all users and privileges of the dump
     */
    public DumpedAccess(Connection cluster, String dumpedClusterId, boolean requested)
            throws SQLException {
        boolean same = false;
        try {
            DumpPages pages = new DumpPages(cluster);
            pages.all("user").forEach(user -> note(user, users));
            pages.all("schema").forEach(schema -> note(schema, schemas));
            same = pages.all("cluster").stream().anyMatch(id -> id.name().equals(dumpedClusterId));
        } catch (SQLException e) {
            if (!SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            known = false;
        }
        givesAll = requested || (!same && !hasSequences(cluster));
    }

    private void note(DumpPages.Item item, Set<String> names) {
        names.add(item.name());
        present.addAll(Arrays.asList(item.more().split(";\n", -1)));
    }

    private static boolean hasSequences(Connection cluster) throws SQLException {
        return Jdbc.hasRow(cluster, "SELECT name FROM nextval.sequences LIMIT 1");
    }

    /** Whether the cluster has what a statement about a user, a role or a schema gives. */
    public boolean has(Statement statement) {
        return statement instanceof CreateUser create
                ? users.contains(create.name())
                : present.contains(statement.toSql());
    }

    /** Whether such a statement may run. A schema that the import creates gets its privileges. */
    public boolean allows(Statement statement) {
        if (statement instanceof CreateUser create && !givesAll && known) {
            missing.add(create.name());
        }
        return givesAll
                || statement instanceof CreateSchema
                || (known
                        && statement instanceof Grant grant
                        && grant.target() instanceof Grant.Schemas target
                        && !schemas.contains(target.names().get(0)));
    }

    /** Whether a statement of the dump would give a user or a privilege back without a request. */
    public boolean givesBack(String sql) {
        boolean candidate =
                sql.startsWith("CREATE USER ")
                        || sql.startsWith("GRANT ")
                        || sql.contains(" OWNER TO ");
        if (givesAll || !candidate) {
            return false;
        }
        try {
            Statement statement = Parser.parseStored(sql);
            return (statement instanceof CreateUser
                            || statement instanceof Grant
                            || statement instanceof GrantMonitor
                            || statement instanceof AlterSequenceOwner)
                    && !has(statement)
                    && !allows(statement);
        } catch (SqlException ofANewerRelease) {
            return true;
        }
    }

    /** The part of a statement that names no withheld user; null if nothing is left. */
    public @Nullable Statement withoutMissingUsers(Statement statement) {
        if (statement instanceof Grant grant) {
            List<UserReference> left =
                    grant.grantees().stream()
                            .filter(user -> !missing.contains(user.name()))
                            .toList();
            return left.isEmpty()
                    ? null
                    : new Grant(grant.revoke(), grant.privileges(), grant.target(), left);
        }
        return statement instanceof AlterSequenceOwner owner
                        && missing.contains(owner.owner().name())
                ? null
                : statement;
    }
}
