package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;
import io.nextval.testkit.golden.GoldenCase;
import io.nextval.testkit.golden.GoldenFile;
import io.nextval.testkit.golden.GoldenRunner;
import io.nextval.testkit.golden.PostgresRules;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Current values and pipelined statements of sessions on the PostgreSQL port. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SessionsIT {
    private static final int DRAWS = 50;
    private static final int FLOODS = 60;
    private static final String SYNC = RawClient.message('S', "");
    private static final String TERMINATE = RawClient.message('X', "");

    private PostgresNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** The port must agree with the file in every case, including those marked as differing. */
    @Test
    void currentValuesBelongToSequencesAndNotToNames() throws SQLException {
        GoldenFile file =
                GoldenRunner.files().stream()
                        .filter(each -> each.name().equals("current-value-names.golden"))
                        .findFirst()
                        .orElseThrow();
        long marked =
                file.cases().stream()
                        .filter(golden -> golden.postgres() == GoldenCase.Postgres.DIFFERS)
                        .count();
        String url = "jdbc:postgresql://localhost:" + node.port() + "/nextval?user=nextval";

        assertThat(PostgresRules.differences(url, List.of(file)))
                .allMatch(difference -> difference.startsWith("does not differ any more"))
                .hasSize((int) marked);
    }

    @Test
    void aPipelineDrawsNothingAfterAnError() throws SQLException {
        Sql.execute(node.nativeUrl(), "CREATE SEQUENCE piped WITH ACCOUNTS");
        try (Connection connection = node.connect("nextval", "", "");
                PreparedStatement draw =
                        connection.prepareStatement("SELECT number_for('piped', ?)")) {
            for (int i = 1; i <= 100; i++) {
                draw.setString(1, i == 3 ? "" : "order " + i);
                draw.addBatch();
            }
            assertThatThrownBy(draw::executeBatch)
                    .isInstanceOf(BatchUpdateException.class)
                    .hasFieldOrPropertyWithValue("SQLState", "22023");
        }
        assertThat(Sql.next(node.nativeUrl(), "piped")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answersAPipelineThatEndsWithTerminate(boolean endsOutput) throws Exception {
        try (RawClient client = new RawClient(node.port())) {
            client.write(draws(client, "terminated_" + endsOutput) + SYNC + TERMINATE);
            if (endsOutput) {
                client.endOutput();
            }
            assertThat(client.reply()).isEqualTo("12DC".repeat(DRAWS) + "Z");
            assertThat(client.reply()).isEmpty();
        }
    }

    @Test
    void answersAPipelineBeforeItReportsAProtocolViolation() throws Exception {
        try (RawClient client = new RawClient(node.port())) {
            client.write(draws(client, "violated") + RawClient.message('!', "") + SYNC);
            assertThat(client.reply()).isEqualTo("12DC".repeat(DRAWS) + "E FATAL 08P01");
        }
    }

    @Test
    void sendsEveryDrawnNumberToAClientThatHasEndedItsOutput() throws Exception {
        try (RawClient client = new RawClient(node.port())) {
            client.write(draws(client, "half_closed") + SYNC);
            client.endOutput();
            long received = client.reply().chars().filter(type -> type == 'D').count();
            assertThat(Sql.next(node.nativeUrl(), "half_closed")).isEqualTo(1 + 1 + received);
        }
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void acceptsLoginsWhileSixtyClientsSendWithoutReading() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        ExecutorService senders = Executors.newCachedThreadPool();
        try {
            for (int i = 0; i < FLOODS; i++) {
                RawClient client = new RawClient(node.port());
                clients.add(client);
                assertThat(client.logIn()).matches("RS+KZ");
            }
            CountDownLatch begun = new CountDownLatch(FLOODS);
            clients.forEach(client -> senders.execute(() -> flood(client, begun)));
            begun.await();
            for (int i = 0; i < 3; i++) {
                try (Connection connection = node.connect("anna", "", "?loginTimeout=10")) {
                    assertThat(connection.isValid(10)).isTrue();
                }
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
            senders.shutdown();
        }
    }

    private static void flood(RawClient client, CountDownLatch begun) {
        String syncs = SYNC.repeat(20_000);
        try {
            client.write(syncs);
            begun.countDown();
            for (int i = 0; i < 50; i++) {
                client.write(syncs);
            }
        } catch (IOException e) {
            // The test has closed the socket, or the node has ended a client that does not read.
        }
    }

    /** Logs in, creates a sequence, draws its first number, and returns a pipeline of draws. */
    private static String draws(RawClient client, String sequence) throws IOException {
        String draw = "SELECT nextval('" + sequence + "')";
        assertThat(client.logIn()).matches("RS+KZ");
        assertThat(client.query("CREATE SEQUENCE " + sequence)).isEqualTo("CZ");
        assertThat(client.query(draw)).isEqualTo("TDCZ");
        return (RawClient.message('P', "\0" + draw + "\0\0\0")
                        + RawClient.message('B', "\0".repeat(8))
                        + RawClient.message('E', "\0".repeat(5)))
                .repeat(DRAWS);
    }
}
