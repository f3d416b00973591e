package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The numbers of keys through JDBC. */
@Timeout(120)
class KeysIT {
    private static final String URL = "jdbc:nextval:mem:KeysIT";
    private static final int KEYS = 700;

    @Test
    void aBatchGetsNumbersInItsOrderAndTheSameAgain() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE bills MAXVALUE " + KEYS);
            List<Long> first = numbers(connection, KEYS);
            assertThat(first).hasSize(KEYS).isSorted().startsWith(1L).endsWith((long) KEYS);
            assertThat(numbers(connection, KEYS)).isEqualTo(first);

            assertThatThrownBy(() -> numbers(connection, KEYS + 3))
                    .isInstanceOfSatisfying(
                            BatchUpdateException.class,
                            e -> assertThat(e.getUpdateCounts()).hasSize(KEYS))
                    .hasMessageContaining("reached maximum value");
            connection.setReadOnly(true);
            assertThatThrownBy(() -> numbers(connection, 2)).hasMessageContaining("read-only");
        }
    }

    private static List<Long> numbers(Connection connection, int keys) throws SQLException {
        try (PreparedStatement ask =
                connection.prepareStatement("SELECT number_for('bills', ?) AS no")) {
            for (int i = 0; i < keys; i++) {
                ask.setString(1, "order " + i);
                ask.addBatch();
            }
            ask.executeBatch();
            List<Long> numbers = new ArrayList<>();
            try (ResultSet rows = ask.getGeneratedKeys()) {
                while (rows.next()) {
                    numbers.add(rows.getLong("no"));
                }
            }
            return numbers;
        }
    }
}
