package io.nextval.benchmarks.comparison;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A client of Nextval's driver or of pgjdbc, which sends its values as parameters or literals. */
final class SqlClient implements Client {
    private final Connection connection;
    private final boolean literals;

    SqlClient(String url, boolean literals) throws SQLException {
        this.connection = DriverManager.getConnection(url);
        this.literals = literals;
    }

    @Override
    public Call prepare(Operation operation) throws SQLException {
        String[] parts = Operation.split(operation.sql());
        if (literals) {
            Statement plain = connection.createStatement();
            return values -> rows(plain, plain.execute(Operation.fill(parts, "'", values)));
        }
        PreparedStatement prepared = connection.prepareStatement(String.join("?", parts));
        return values -> {
            for (int i = 1; i < parts.length; i++) {
                prepared.setString(i, values[i - 1]);
            }
            return rows(prepared, prepared.execute());
        };
    }

    private static List<String> rows(Statement statement, boolean hasResult) throws SQLException {
        List<String> rows = new ArrayList<>(1);
        if (hasResult) {
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    rows.add(result.getString(1));
                }
            }
        }
        return rows;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
