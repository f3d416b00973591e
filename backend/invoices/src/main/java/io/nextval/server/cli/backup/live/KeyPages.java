package io.nextval.server.cli.backup.live;

import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddKeys;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Reads the keys of a cluster, a part at a time, as statements that load them into another cluster.
 */
public final class KeyPages {

    /** Takes the keys of one sequence, some at a time. */
    public interface Sink {
        void take(AddKeys keys) throws SQLException, IOException;
    }

    private KeyPages() {}

    /**
     * Whether the keys of a sequence without counters must be loaded after its accounts. Before
     * them, an old key would expire at once, and come back from its account as a new one, which
     * delays its summary. And a key whose account was summarized since it was read would be kept
     * for ever. Other keys are loaded first, because releases up to 0.4.0 need that order for a key
     * that has two accounts.
     */
    public static boolean followAccounts(SequenceDefinition definition) {
        return definition.summarizeAfterSeconds() != 0;
    }

    /**
     * Sends all keys to the sink.
     *
     * @throws SQLException 42501 if the user is no superuser
     */
    public static void read(Connection cluster, Sink to) throws SQLException, IOException {
        try (Statement statement = cluster.createStatement()) {
            for (int part = 0; ; part++) {
                try (ResultSet rows = statement.executeQuery("SHOW KEYS PART " + part)) {
                    while (rows.next()) {
                        QualifiedName name =
                                new QualifiedName(rows.getString(1), rows.getString(2));
                        to.take(new AddKeys(name, rows.getString(3)));
                    }
                } catch (SQLException e) {
                    if (SqlState.INVALID_PARAMETER_VALUE.equals(e.getSQLState())) {
                        return;
                    }
                    throw e;
                }
            }
        }
    }
}
