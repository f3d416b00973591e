package io.nextval.server.cli.backup.live;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.Strictness;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

/** Reads the definition of a sequence from a cluster of any version. */
public final class Definitions {
    private static final Set<String> MISSING =
            Set.of(SqlState.UNDEFINED_TABLE, SqlState.UNDEFINED_SCHEMA);

    private Definitions() {}

    /**
     * All options of a sequence, with its secret if the user may read that; null if there is none
     * of this name.
     */
    public static @Nullable SequenceDefinition of(Connection cluster, QualifiedName name)
            throws SQLException {
        try (Statement statement = cluster.createStatement();
                ResultSet row = statement.executeQuery("SHOW CREATE SEQUENCE " + name.toSql())) {
            row.next();
            CreateSequence shown = (CreateSequence) Parser.parseStored(row.getString(1));
            if (shown.options().leaderBlocks() && !isOrdered(cluster, shown.name())) {
                shown = withoutLeaderBlocks(shown);
            }
            return withSecret(cluster, shown).options().resolve();
        } catch (SqlException e) {
            throw new SQLException(
                    "the node runs a newer version than this command: " + e.getMessage(),
                    e.sqlState(),
                    e);
        } catch (SQLException e) {
            if (MISSING.contains(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }

    /**
     * Whether a sequence is of the ordered kind. Its options do not tell, because a node of 0.9.0
     * or earlier shows {@code CACHE n ORDER} for a strict one.
     */
    public static boolean isOrdered(Connection cluster, QualifiedName name) throws SQLException {
        return Jdbc.hasRow(
                cluster,
                "SELECT 1 FROM nextval.sequences WHERE schema = ? AND name = ? AND strictness = ?",
                name.schema(),
                name.name(),
                Strictness.ORDERED.toString());
    }

    /** Replaces {@code CACHE n ORDER} with the options of a strict sequence. */
    public static CreateSequence withoutLeaderBlocks(CreateSequence create) {
        return create.options().leaderBlocks() ? withCache(create, 1) : create;
    }

    /** The same statement with another CACHE. Its ORDER stays. */
    public static CreateSequence withCache(CreateSequence create, long cache) {
        return new CreateSequence(
                create.name(),
                create.ifNotExists(),
                create.options().toBuilder().cache(cache).build());
    }

    /** Adds the secret that views leave out, if the sequence has one and the user owns it. */
    public static CreateSequence withSecret(Connection cluster, CreateSequence create)
            throws SQLException {
        if (!create.options().numbering().scrambles()) {
            return create;
        }
        try {
            Secret secret =
                    Jdbc.one(
                            cluster,
                            "SELECT secret_of(?)",
                            row -> new Secret(Objects.requireNonNullElse(row.getString(1), "")),
                            create.name().toSql());
            return new CreateSequence(
                    create.name(), false, create.options().withSecrets(secret, Secret.NONE));
        } catch (SQLException e) {
            if (SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                return create;
            }
            throw e;
        }
    }
}
