package io.nextval.integrations.recipes;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;

import javax.sql.DataSource;

// recipe
final class JdbcInvoices {
    private final DataSource application;
    private final DataSource nextval;

    JdbcInvoices(DataSource application, DataSource nextval) {
        this.application = application;
        this.nextval = nextval;
    }

    /** Safe to repeat after any failure: the same order gets the same number. */
    String issue(String order) throws SQLException {
        String code = call("SELECT nextcode('invoices', key => ?)", order);
        try (Connection connection = application.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO invoice VALUES (?, ?) ON CONFLICT (order_id) DO NOTHING")) {
            insert.setString(1, order);
            insert.setString(2, code);
            insert.executeUpdate(); // commits
        }
        try {
            call("SELECT settle('invoices', key => ?)", order);
        } catch (SQLException e) {
            System.getLogger("invoices").log(Level.WARNING, code + " stays open", e);
        }
        return code;
    }

    /** Call it at startup and periodically. */
    void settleStored() throws SQLException {
        String open =
                "SELECT code FROM nextval.numbers WHERE sequence_name = 'invoices' AND state = 'open'";
        try (Connection cluster = nextval.getConnection();
                PreparedStatement query = cluster.prepareStatement(open);
                ResultSet codes = query.executeQuery();
                Connection connection = application.getConnection();
                PreparedStatement find =
                        connection.prepareStatement("SELECT 1 FROM invoice WHERE code = ?")) {
            while (codes.next()) {
                find.setString(1, codes.getString(1));
                try (ResultSet row = find.executeQuery()) {
                    if (row.next()) {
                        call("SELECT settle('invoices', code => ?)", codes.getString(1));
                    }
                }
            }
        }
    }

    private String call(String sql, String argument) throws SQLException {
        try (Connection cluster = nextval.getConnection();
                PreparedStatement statement = cluster.prepareStatement(sql)) {
            statement.setString(1, argument);
            try (ResultSet row = statement.executeQuery()) {
                SQLWarning warning = statement.getWarnings();
                if (warning != null && warning.getSQLState().equals("01NV3")) {
                    throw warning; // the number is void
                }
                row.next();
                return row.getString(1);
            }
        }
    }
}
// end of recipe
