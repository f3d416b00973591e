package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;

/**
 * With two of three nodes down, the last one lists its last known state, but refuses queries that
 * must be current.
 */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
final class LastKnownIT {
    private static final List<String> LISTS =
            List.of(
                    "SHOW SEQUENCES",
                    "SELECT last_value FROM nextval.sequences WHERE name = 'orders'",
                    "SELECT last_value, sequenceowner FROM pg_sequences");

    /** Programs use these results to decide where a sequence continues, or what to create. */
    private static final List<String> PROMISES =
            List.of(
                    "SELECT last_value, is_called FROM orders",
                    "SELECT create_statement FROM nextval.dump_sequences",
                    "SELECT increment FROM information_schema.sequences",
                    "SHOW CREATE SEQUENCE orders");

    @TempDir private Path directory = Path.of("");

    @Test
    void listsTheLastKnownStateWithAWarningButRefusesAuthoritativeQueries() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(directory)) {
            String url = nodes.url(3);
            Sql.execute(url, "CREATE SEQUENCE orders");
            assertThat(Sql.next(url, "orders")).isEqualTo(1);
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                for (String list : LISTS) {
                    assertShowsOrders(statement, list);
                    assertThat((Throwable) statement.getWarnings()).as(list).isNull();
                }
                nodes.node(1).close();
                nodes.node(2).close();

                for (String list : LISTS) {
                    assertShowsOrders(statement, list);
                    SQLWarning warning = statement.getWarnings();
                    assertThat((Throwable) warning).as(list).isNotNull();
                    assertThat(warning.getSQLState()).isEqualTo("01NV2");
                    assertThat(warning.getMessage()).contains("may be stale", "majority");
                }
                for (String promise : PROMISES) {
                    assertThat(Sql.failure(url + "?retryTimeout=6000", promise).getSQLState())
                            .as(promise)
                            .isIn("NV001", "57P03");
                }
            }
        }
    }

    private static void assertShowsOrders(Statement statement, String list) throws SQLException {
        try (ResultSet row = statement.executeQuery(list)) {
            assertThat(row.next()).as(list).isTrue();
            assertThat(row.getLong("last_value")).as(list).isEqualTo(1);
            assertThat(row.next()).as(list).isFalse();
        }
    }
}
