package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Batches that create sequences while the nodes that execute them are killed again and again. */
@Timeout(300)
@Tag("thorough")
class CreationFaultIT {
    private static final int STATEMENTS = 60;
    private static final int ROUNDS_BETWEEN_KILLS = 4;

    @RegisterExtension final Clusters clusters = new Clusters();

    /** A statement that was executed twice would find its own sequence, and stop the batch. */
    @Test
    void eachStatementIsExecutedOnceAndNoneBehindTheOneThatFails() throws Exception {
        TestCluster cluster = clusters.start(3);
        String url = cluster.url();
        Sql.execute(url, "CREATE SEQUENCE there");
        Rounds rounds = new Rounds(cluster);
        rounds.repeat("a", round -> batch(url, "a" + round + "_", round * 7 % STATEMENTS));
        rounds.repeat("b", round -> batch(url, "b" + round + "_", STATEMENTS));
        for (int group : new int[] {0, 1, 0, 2}) {
            rounds.killLeaderAfter(ROUNDS_BETWEEN_KILLS, group);
        }
        assertThat(rounds.end()).isGreaterThan(4 * ROUNDS_BETWEEN_KILLS);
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
            try (ResultSet made =
                    statement.executeQuery(
                            "SELECT count(*) FROM nextval.sequences WHERE name LIKE '"
                                    + prefix.replace("_", "\\_")
                                    + "%'")) {
                assertThat(made.next()).isTrue();
                assertThat(made.getInt(1)).isEqualTo(failing);
            }
        }
    }
}
