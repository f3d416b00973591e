package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Invoices get numbers by their keys, while clerks and nodes are killed at random. */
@Timeout(240)
@Tag("nightly")
final class KeyedClerksFaultIT {
    private static final int CLERKS = 4;
    private static final int DEATHS_WITH_A_NODE_LOST = 2;
    private static final int DEATHS_WITH_ALL_NODES = 2;
    private static final int STEPS_MAX = 30;
    private static final int KILLED = 137;

    @RegisterExtension final Clusters clusters = new Clusters();
    private final List<ClerkProcess> clerks = new ArrayList<>();
    private int deaths;
    private int deathsWithANumberInHand;

    @Test
    void everyNumberIsOnOneInvoiceThoughClerksDieWithNumbersInHand() throws Exception {
        Random random = new Random(Seed.next("keys"));
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE keyed");
        try (EmbeddedPostgres postgres =
                        EmbeddedPostgres.builder()
                                .setPGStartupWait(Duration.ofSeconds(60))
                                .start();
                Connection database = postgres.getPostgresDatabase().getConnection()) {
            try (Statement statement = database.createStatement()) {
                statement.execute(
                        "CREATE TABLE keyed (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
                                + " clerk text NOT NULL, number bigint UNIQUE)");
                statement.execute("CREATE TABLE line (invoice bigint REFERENCES keyed)");
            }
            hire(cluster, postgres.getJdbcUrl("postgres", "postgres"));
            for (ClerkProcess clerk : clerks) {
                clerk.awaitSteps(1);
            }
            for (NodeProcess node : cluster.nodes()) {
                assertThat(node.kill()).isEqualTo(KILLED);
                killClerks(DEATHS_WITH_A_NODE_LOST, random, database);
                cluster.restart(node);
                killClerks(DEATHS_WITH_ALL_NODES, random, database);
            }
            clerks.forEach(ClerkProcess::end);
            judge(cluster, database);
        } finally {
            clerks.forEach(ClerkProcess::close);
        }
    }

    /** Every other clerk asks over HTTP. */
    private void hire(TestCluster cluster, String database) {
        for (int i = 1; i <= CLERKS; i++) {
            List<String> arguments =
                    new ArrayList<>(List.of("clerk" + i, database + "&ApplicationName=clerk" + i));
            if (i % 2 == 0) {
                cluster.nodes()
                        .forEach(n -> arguments.add("http://127.0.0.1:" + n.address().httpPort()));
            } else {
                arguments.add(cluster.url());
            }
            clerks.add(new ClerkProcess(arguments));
        }
    }

    private void killClerks(int count, Random random, Connection database) throws Exception {
        for (int i = 0; i < count; i++) {
            int chosen = random.nextInt(CLERKS);
            ClerkProcess clerk = clerks.get(chosen);
            List<Long> inHand = clerk.killAfter(1 + random.nextInt(STEPS_MAX));
            await("the end of what the dead clerk began in the database")
                    .atMost(Duration.ofSeconds(30))
                    .until(
                            () ->
                                    numbers(
                                                    database,
                                                    "SELECT count(*) FROM pg_stat_activity WHERE"
                                                            + " application_name = 'clerk"
                                                            + (chosen + 1)
                                                            + "'")
                                            .equals(List.of(0L)));
            deaths++;
            for (long invoice : inHand) {
                String sql = "SELECT id FROM keyed WHERE number IS NULL AND id = " + invoice;
                deathsWithANumberInHand += numbers(database, sql).size();
            }
            clerk.comeBack();
        }
    }

    private void judge(TestCluster cluster, Connection database) throws SQLException {
        List<Long> written = numbers(database, "SELECT number FROM keyed ORDER BY number");
        System.out.printf(
                "%d invoices; %d clerks killed, %d of them with a number in hand; 3 nodes killed%n",
                written.size(), deaths, deathsWithANumberInHand);
        assertThat(deathsWithANumberInHand)
                .as("deaths between drawing and writing; without one this run shows nothing")
                .isPositive();
        assertThat(written).isEqualTo(LongStream.rangeClosed(1, written.size()).boxed().toList());
        Map<Long, Long> drawn = new TreeMap<>();
        clerks.forEach(clerk -> drawn.putAll(clerk.drawn()));
        assertThat(numbers(database, "SELECT number FROM keyed ORDER BY id"))
                .as("each invoice has the number that was drawn for it first")
                .isEqualTo(List.copyOf(drawn.values()));
        try (Connection nextval = DriverManager.getConnection(cluster.url())) {
            assertThat(numbers(nextval, "SELECT last_value FROM keyed"))
                    .as("the last number drawn")
                    .containsExactly((long) written.size());
        }
    }

    private static List<Long> numbers(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<Long> numbers = new ArrayList<>();
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
            return numbers;
        }
    }
}
