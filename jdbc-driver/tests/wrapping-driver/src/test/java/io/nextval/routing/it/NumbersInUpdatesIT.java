package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.SourceTree;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/** The driver draws before the database locks a row: the refusal, and the safe form. */
@Timeout(120)
final class NumbersInUpdatesIT {
    private static final String CLUSTER = "mem:NumbersInUpdatesIT";

    private static EmbeddedPostgres postgres;
    private static Connection node;
    private static Connection database;

    @BeforeAll
    static void start() throws IOException, SQLException {
        postgres = PostgresServer.start();
        database = postgres.getPostgresDatabase().getConnection();
        Numbers.run(
                database,
                "CREATE SEQUENCE local_token",
                "CREATE TABLE lease (name text PRIMARY KEY, holder text, token bigint)");
        node = DriverManager.getConnection("jdbc:nextval:" + CLUSTER);
        Numbers.run(node, "CREATE SEQUENCE token START 1001");
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        node.close();
        database.close();
        postgres.close();
    }

    @BeforeEach
    void clear() throws SQLException {
        Numbers.run(database, "TRUNCATE lease", "INSERT INTO lease VALUES ('report', NULL, 0)");
    }

    private static Connection open(String more) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:postgresql://localhost:%d/postgres?user=postgres&nextval.cluster=%s&nextval.sequences=token%s"
                        .formatted(postgres.getPort(), CLUSTER, more));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE lease SET token = nextval('token') WHERE name = 'report'",
                "UPDATE lease SET token = greatest(0, (SELECT nextval('token'))) RETURNING token",
                "INSERT INTO lease VALUES ('report', NULL, 0) ON CONFLICT (name) DO UPDATE SET token = nextval('token')"
            })
    void refusesADrawInASetClauseUnlessTheUrlGivesUpTheOrder(String sql) throws SQLException {
        try (Connection ordered = open("&nextval.reserveSequences=other")) {
            assertThatThrownBy(() -> ordered.prepareStatement(sql))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                    .hasMessageContainingAll("locks the row", "nextval.reserveSequences");
            assertThatThrownBy(() -> Numbers.run(ordered, sql))
                    .hasFieldOrPropertyWithValue("SQLState", "0AX00");
        }
        assertThat(Numbers.of(database, "SELECT token FROM lease")).containsExactly(0L);

        try (Connection unordered = open("&nextval.reserveSequences=tok*")) {
            Numbers.run(unordered, sql);
            assertThat(Numbers.of(database, "SELECT token FROM lease"))
                    .isEqualTo(Numbers.of(unordered, "SELECT currval('token')"));
        }
    }

    @Test
    void acceptsStatementsThatPostgresOrdersNoBetter() throws SQLException {
        try (Connection connection = open("")) {
            Numbers.run(
                    connection,
                    "INSERT INTO lease VALUES ('report', NULL, nextval('token')) ON CONFLICT (name) DO UPDATE SET token = excluded.token",
                    "UPDATE lease SET token = currval('token')",
                    "UPDATE lease SET token = token + nextval('local_token')");
            assertThat(Numbers.of(database, "SELECT token - 1 FROM lease"))
                    .isEqualTo(Numbers.of(connection, "SELECT currval('token')"));
        }
    }

    /** Bob waits for the row, while Ann takes the lease and gives it back. */
    @Test
    void theFormOfTheFencingExampleGivesTheLaterHolderTheHigherToken() throws Exception {
        try (Connection ann = open("");
                Connection bob = open("")) {
            ann.setAutoCommit(false);
            bob.setAutoCommit(false);
            Numbers.run(ann, "SELECT 1 FROM lease FOR UPDATE");
            FutureTask<Long> later = new FutureTask<>(() -> acquire(bob, "bob"));
            new Thread(later).start();
            String waiting = "SELECT 1 FROM pg_locks WHERE NOT granted";
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !Numbers.of(database, waiting).isEmpty());

            long earlier = acquire(ann, "ann");
            Numbers.run(ann, "UPDATE lease SET holder = NULL");
            ann.commit();

            assertThat(later.get()).isGreaterThan(earlier);
            bob.commit();
            assertThat(Numbers.of(database, "SELECT token FROM lease WHERE holder = 'bob'"))
                    .containsExactly(later.get());
        }
    }

    private static long acquire(Connection connection, String holder)
            throws IOException, SQLException {
        String page = Files.readString(SourceTree.ROOT.resolve("examples/fencing/README.md"));
        List<String> steps = page.split("```sql\n", 2)[1].lines().toList();
        assertThat(Numbers.of(connection, steps.get(0))).hasSize(1);
        long token = Numbers.of(connection, steps.get(1)).get(0);
        try (PreparedStatement update = connection.prepareStatement(steps.get(2))) {
            update.setString(1, holder);
            update.setLong(2, token);
            assertThat(update.executeUpdate()).isOne();
        }
        return token;
    }
}
