package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The draws that a fault makes itself. The checker judges them like those of the workloads. */
final class Draws {
    private Draws() {}

    /** Draws one number, and records it in the history. */
    static long next(Testbed bed, Connection connection, String sequence) throws SQLException {
        HistoryRecorder.Call call = bed.history().invoke(sequence, 1);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT nextval('" + sequence + "')")) {
            Range value = Sql.range(row, 1);
            call.granted(value);
            return value.first();
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
    }
}
