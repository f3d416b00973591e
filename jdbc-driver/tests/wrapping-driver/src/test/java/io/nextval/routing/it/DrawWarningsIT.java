package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The cluster's warnings about a draw belong to the execution that uses the number. */
@Timeout(120)
final class DrawWarningsIT {
    private static final String CLUSTER = "mem:DrawWarningsIT";
    private static final String INSERT = "INSERT INTO t VALUES (nextval('w'))";
    private static final String SKIPPED = "01NV5";

    private Connection node;
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        node = DriverManager.getConnection("jdbc:nextval:" + CLUSTER);
        Numbers.run(
                node,
                "DROP SEQUENCE IF EXISTS w",
                "CREATE SEQUENCE w PER YEAR TIME ZONE 'UTC'",
                "ALTER SEQUENCE w NEW COUNTERS SKIP 1000");
        connection =
                DriverManager.getConnection(
                        "jdbc:nextval:h2:mem:DrawWarningsIT;nextval.sequences=w;nextval.cluster="
                                + CLUSTER);
        Numbers.run(connection, "CREATE TABLE t (id bigint)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {INSERT, "SELECT nextval('w')"})
    void aStatementKeepsWarningsUntilItsNextExecution(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            assertThat(states(statement)).containsExactly(SKIPPED);
            statement.execute("SELECT 1");
            assertThat(states(statement)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {INSERT, "SELECT nextval('w')"})
    void aPreparedStatementKeepsWarningsUntilItsNextExecution(String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
            assertThat(states(statement)).containsExactly(SKIPPED);
            statement.execute();
            assertThat(states(statement)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchKeepsWarningsUntilTheyAreCleared(boolean prepared) throws SQLException {
        try (Statement batch =
                prepared ? connection.prepareStatement(INSERT) : connection.createStatement()) {
            for (int i = 0; i < 2; i++) {
                if (prepared) {
                    ((PreparedStatement) batch).addBatch();
                } else {
                    batch.addBatch(INSERT);
                }
            }
            batch.executeBatch();
            assertThat(states(batch)).containsExactly(SKIPPED);
            batch.clearWarnings();
            assertThat(states(batch)).isEmpty();
        }
    }

    private static List<String> states(Statement statement) throws SQLException {
        List<String> states = new ArrayList<>();
        for (SQLWarning each = statement.getWarnings();
                each != null;
                each = each.getNextWarning()) {
            states.add(each.getSQLState());
        }
        return states;
    }
}
