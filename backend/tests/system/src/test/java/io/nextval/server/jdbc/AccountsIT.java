package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Account functions with all their arguments passed as parameters. */
@Timeout(60)
class AccountsIT {
    private static final String URL = "jdbc:nextval:mem:AccountsIT";

    @Test
    void aNumberIsDrawnForAKeyAndSettledByParameters() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL)) {
            Sql.execute(URL, "CREATE SEQUENCE invoices WITH ACCOUNTS");
            long number = one(connection, "SELECT number_for(?, ?)", "invoices", "order 4711");
            assertThat(one(connection, "SELECT settle(?, ?)", "invoices", number)).isEqualTo(1);
            assertThat(one(connection, "SELECT settled(?)", "invoices")).isEqualTo(number);
            long other = one(connection, "SELECT nextval(?)", "invoices");
            String makeVoid = "SELECT void('invoices', ?, ?)";
            assertThat(one(connection, makeVoid, other, "customer cancelled")).isEqualTo(1);
            try (PreparedStatement again = connection.prepareStatement(makeVoid)) {
                again.setLong(1, other);
                again.setString(2, "customer cancelled");
                assertThat(again.execute()).isTrue();
                assertThat(again.getWarnings().getMessage())
                        .isEqualTo("the number was void already");
            }
            try (PreparedStatement query =
                            connection.prepareStatement(
                                    "SELECT key, state, drawn_at, ended_at FROM nextval.numbers"
                                            + " WHERE sequence_name = ? AND number = ?");
                    ResultSet row = account(query, number)) {
                assertThat(row.next()).isTrue();
                assertThat(row.getString(1)).isEqualTo("order 4711");
                assertThat(row.getString(2)).isEqualTo("settled");
                assertThat(row.getTimestamp(3)).isBeforeOrEqualTo(row.getTimestamp(4));
                assertThat(row.next()).isFalse();
            }
        }
    }

    private static ResultSet account(PreparedStatement query, long number) throws SQLException {
        query.setString(1, "invoices");
        query.setLong(2, number);
        return query.executeQuery();
    }

    private static long one(Connection connection, String sql, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (ResultSet row = statement.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getLong(1);
            }
        }
    }
}
