package io.nextval.server.cli.number;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.attach.CounterComparison;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.SequenceDefinition;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares the counters with a table before the first number of its sequence is drawn. That reads
 * every numbered row, so later starts leave it to the unique index. Stateless.
 */
final class FirstStart {
    private static final String ANY_DRAW =
            "SELECT 1 FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ? AND state <> 'skipped' LIMIT 1";

    private FirstStart() {}

    /** Refuses counters that would give a number again. */
    static void check(Resources resources, InvoiceTable table, SqlTable rows) {
        List<String> warnings;
        try (Connection cluster = resources.cluster().open()) {
            SequenceDefinition definition = Definitions.of(cluster, table.sequence());
            warnings =
                    definition == null || hasDrawn(cluster, table.sequenceName())
                            ? List.of()
                            : CounterComparison.behind(
                                    cluster, table.sequenceName(), definition, rows);
        } catch (SQLException e) {
            return; // The numbering meets the same error, and knows whether to wait.
        }
        if (!warnings.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, "cannot number " + table + ": " + warnings.get(0));
        }
    }

    private static boolean hasDrawn(Connection cluster, SequenceName sequence) throws SQLException {
        try (PreparedStatement query = cluster.prepareStatement(ANY_DRAW)) {
            query.setString(1, sequence.schema());
            query.setString(2, sequence.name());
            try (ResultSet row = query.executeQuery()) {
                return row.next();
            }
        }
    }
}
