package io.nextval.server.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HeapPlan;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

@Timeout(180)
@Tag("thorough")
class EmbeddedMemoryIT {
    private static final String URL = "jdbc:nextval:mem:memory_budget";
    private static final String DRAW = "SELECT NEXTVAL('invoices') FROM generate_series(1, 100000)";

    @Test
    void anEmbeddedNodeKeepsToABudgetFromHalfOfTheHeap() throws SQLException {
        long budgetMib = HeapPlan.ofNode(true).dataBytes(2) >> 20;
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE plain");
            statement.execute("CREATE SEQUENCE invoices WITH ACCOUNTS");

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(10))
                    .until(
                            () ->
                                    isRefused(statement)
                                            && problem(statement)
                                                    .contains(" of " + budgetMib + "."));

            assertThat(Sql.next(URL, "plain")).isEqualTo(1);
        }
    }

    private static boolean isRefused(Statement statement) {
        try (ResultSet rows = statement.executeQuery(DRAW)) {
            return !rows.next();
        } catch (SQLException e) {
            assertThat(e.getMessage()).containsAnyOf("memory budget", "default quota");
            return true;
        }
    }

    private static String problem(Statement statement) throws SQLException {
        try (ResultSet rows =
                statement.executeQuery(
                        "SELECT problem FROM nextval.problems WHERE kind = 'memory_full'")) {
            return rows.next() ? rows.getString(1) : "";
        }
    }
}
