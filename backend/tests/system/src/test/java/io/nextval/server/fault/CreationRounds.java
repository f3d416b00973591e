package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.testkit.Sql;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Batches that create sequences. A statement that was executed twice would find its own sequence,
 * and stop the batch. No statement may be executed after the one that fails.
 */
final class CreationRounds {
    private static final int STATEMENTS = 60;

    private CreationRounds() {}

    static void start(Rounds rounds, String url) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE there");
        rounds.repeat(
                "failing batches", round -> batch(url, "a" + round + "_", round * 7 % STATEMENTS));
        rounds.repeat("whole batches", round -> batch(url, "b" + round + "_", STATEMENTS));
    }

    private static void batch(String url, String prefix, int failing) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (int i = 0; i < STATEMENTS; i++) {
                statement.addBatch("CREATE SEQUENCE " + (i == failing ? "there" : prefix + i));
            }
            if (failing == STATEMENTS) {
                assertThat(statement.executeBatch()).hasSize(STATEMENTS).containsOnly(0);
            } else {
                BatchUpdateException stopped =
                        catchThrowableOfType(
                                BatchUpdateException.class, () -> statement.executeBatch());
                assertThat(stopped.getSQLState()).as(stopped.getMessage()).isEqualTo("42P07");
                assertThat(stopped.getUpdateCounts()).hasSize(failing);
            }
        }
        String made =
                "SELECT count(*) FROM nextval.sequences WHERE name LIKE '"
                        + prefix.replace("_", "\\_")
                        + "%'";
        assertThat(Rounds.count(url, made)).isEqualTo(failing);
    }
}
