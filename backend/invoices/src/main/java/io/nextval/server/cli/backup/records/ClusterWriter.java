package io.nextval.server.cli.backup.records;

import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes records to a running cluster, for a restore, an import or a reconciliation.
 *
 * @param forgotten receives the cluster's warning that it has not kept all of a record
 */
public record ClusterWriter(Connection cluster, Consumer<String> forgotten) implements RecordSink {
    public ClusterWriter(Connection cluster) {
        this(cluster, warning -> {});
    }

    @Override
    public void take(Statement record) throws SQLException {
        try (java.sql.Statement statement = cluster.createStatement()) {
            statement.execute(record.toSql());
            SQLWarning warning = statement.getWarnings();
            if (warning != null && SqlState.RECORDS_FORGOTTEN.equals(warning.getSQLState())) {
                forgotten.accept(String.valueOf(warning.getMessage()));
            }
        }
    }

    /** Throws if the cluster would refuse these accounts, and changes nothing. */
    public void check(QualifiedName name, CounterChoice counter, List<AccountEntry> entries)
            throws SQLException, IOException {
        takeAll(RecordBatches.accounts(name, new AccountBatch(true, counter, entries)));
    }
}
