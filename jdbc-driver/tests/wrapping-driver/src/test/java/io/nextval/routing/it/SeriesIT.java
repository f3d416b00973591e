package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;

/** Series and formatted numbers through the wrapping driver, shared by two H2 databases. */
@Timeout(120)
final class SeriesIT {
    private static final String COUNTER = ", series => 'acme', on_date => '2026-04-01')";
    private static final String CREATE =
            "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER YEAR STARTING MONTH 4 FORMAT 'INV/{YY}-{EE}/{N:6}'";

    @Test
    void theClusterGetsEveryArgumentAndProtectsTheCountersOfOtherDatabases() throws SQLException {
        try (Connection east = open("east");
                Connection west = open("west")) {
            Numbers.run(east, CREATE, "CREATE TABLE t (code varchar)");
            try (PreparedStatement next =
                    west.prepareStatement("SELECT nextcode('inv', series => ?, on_date => ?)")) {
                next.setString(1, "acme");
                next.setObject(2, LocalDate.of(2026, 3, 31));
                next.addBatch();
                next.setObject(2, LocalDate.of(2026, 4, 1));
                next.addBatch();
                next.executeBatch();
                assertThat(Numbers.texts(next.getGeneratedKeys(), "nextcode"))
                        .containsExactly("INV/25-26/000001", "INV/26-27/000001");
            }
            try (Statement statement = east.createStatement()) {
                statement.execute("DROP SEQUENCE inv");
                assertThat((Throwable) statement.getWarnings())
                        .hasFieldOrPropertyWithValue("SQLState", "01NV1");
            }
            assertThat(one(east, "SELECT peekcode('inv'" + COUNTER)).isEqualTo("INV/26-27/000002");
            assertThat(one(east, "SELECT nextcode('inv', key => 'k'" + COUNTER))
                    .isEqualTo("INV/26-27/000002");
            assertThat(one(west, "SELECT number_for('inv', 'k'" + COUNTER)).isEqualTo("2");
            assertThat(one(west, "SELECT settle('inv', 1, 2" + COUNTER)).isEqualTo("2");

            assertThatThrownBy(
                            () ->
                                    Numbers.run(
                                            east,
                                            "INSERT INTO t VALUES (nextcode('inv'" + COUNTER + ")"))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                    .hasMessageContaining("as a separate statement, and bind its result");
            assertThatThrownBy(() -> one(east, "SELECT setval('inv', 7" + COUNTER))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                    .hasMessageContaining("call advance");
            assertThat(one(east, "SELECT nextval('inv'" + COUNTER)).isEqualTo("3");

            Numbers.run(west, CREATE);
            assertThatThrownBy(() -> Numbers.run(west, CREATE.replace("INV", "BILL")))
                    .hasFieldOrPropertyWithValue("SQLState", "42P07");
        }
    }

    private static Connection open(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:h2:mem:series_"
                        + database
                        + ";nextval.cluster=mem:RoutingSeriesIT;nextval.sequences=inv;nextval.owner=false");
    }

    private static String one(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
