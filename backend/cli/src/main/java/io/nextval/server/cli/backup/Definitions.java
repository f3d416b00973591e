package io.nextval.server.cli.backup;

import io.nextval.sql.Parser;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/** Asks a cluster of any version how a sequence is defined. */
public final class Definitions {
    private static final Set<String> MISSING =
            Set.of(SqlState.UNDEFINED_TABLE, SqlState.UNDEFINED_SCHEMA);

    private Definitions() {}

    /** All options of a sequence; null if there is none of this name. */
    public static @Nullable SequenceDefinition of(Connection cluster, QualifiedName name)
            throws SQLException {
        try (Statement statement = cluster.createStatement();
                ResultSet row = statement.executeQuery("SHOW CREATE SEQUENCE " + name.toSql())) {
            row.next();
            return ((CreateSequence) Parser.parseStored(row.getString(1))).options().resolve();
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
}
