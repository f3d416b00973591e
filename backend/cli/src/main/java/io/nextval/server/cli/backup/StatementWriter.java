package io.nextval.server.cli.backup;

import io.nextval.sql.Days;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Writes records as the statements that load them, to a script or to a cluster. */
public interface StatementWriter extends RecordSink {

    void write(String sql) throws SQLException, IOException;

    /** Leaves out the position of a sequence without counters, which is its START. */
    @Override
    default void positions(AdvanceCounters all) throws SQLException, IOException {
        List<AdvanceCounters.Position> ofCounters =
                all.positions().stream()
                        .filter(at -> !at.series().isEmpty() || at.day() != Days.NONE)
                        .toList();
        for (String sql : CounterPositions.statements(all.name(), ofCounters)) {
            write(sql);
        }
    }

    @Override
    default void accounts(AddAccounts accounts) throws SQLException, IOException {
        write(accounts.toSql());
    }

    @Override
    default void keys(AddKeys keys) throws SQLException, IOException {
        write(keys.toSql());
    }
}
