package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

/** Draws that need fewer log commands than they have statements. */
@Timeout(120)
final class SharedDrawsIT {

    private static PostgresNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static double commands() throws IOException {
        try (InputStream page = URI.create(node.httpUrl() + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("nextval_batch_calls_sum"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    @Test
    void equalStatementsOfAPipelineShareADraw() throws Exception {
        try (Connection connection = node.connect("anna", "", "");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE piped");
            double before = commands();

            statement.execute("SELECT nextval('piped');".repeat(200));

            for (long i = 1; i <= 200; i++, statement.getMoreResults()) {
                assertThat(Sql.range(statement.getResultSet(), 1).first()).isEqualTo(i);
            }
            await().until(() -> commands() > before);
            assertThat(commands() - before).isLessThan(50);
        }
    }

    @ParameterizedTest
    @CsvSource({"simple", "extended"})
    void aCallWithoutAThreadMayReturnNoRow(String mode) throws SQLException {
        try (Connection connection = node.connect("anna", "", "?preferQueryMode=" + mode);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE " + mode + " START 900");
            String forward = "SELECT setval('%1$s', 500) FROM %1$s WHERE last_value < 500";

            for (int i = 0; i < 2; i++) {
                assertThat(statement.executeQuery(forward.formatted(mode)).next()).isFalse();
            }
        }
    }

    /** The session's currval is the last number that it was sent. */
    @Test
    void aCancelDuringASharedDrawStopsTheNextStatementAndLosesNoNumber() throws Exception {
        try (Connection connection = node.connect("anna", "", "");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE cancelled; SELECT nextval('cancelled')");
            for (int stopped = 0; stopped < 10; ) {
                CompletableFuture<Void> cancel =
                        CompletableFuture.runAsync(
                                () ->
                                        assertDoesNotThrow(
                                                () ->
                                                        connection
                                                                .unwrap(PGConnection.class)
                                                                .cancelQuery()));
                try {
                    statement.execute("SELECT nextval('cancelled');".repeat(5) + "SELECT 1");
                } catch (SQLException e) {
                    assertThat(e.getSQLState()).isEqualTo("57014");
                    stopped++;
                }
                cancel.get();
                String sent =
                        Long.toString(
                                Sql.range(statement.executeQuery("SELECT currval('cancelled')"), 1)
                                        .first());
                assertThat(Sql.rows(node.nativeUrl(), "SELECT last_value FROM cancelled"))
                        .containsExactly(sent);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "blocks, CACHE 1000, true",
        "ordered, CACHE 1000 ORDER, false",
        "small, CACHE 20, false"
    })
    void drawsOfSeveralValuesUseTheCache(String name, String options, boolean reserves)
            throws SQLException {
        try (Connection connection = node.connectByOwnDriver();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE " + name + " " + options);
            for (int i = 0; i < 2; i++) {
                assertThat(
                                Sql.range(
                                                statement.executeQuery(
                                                        "SELECT nextval('"
                                                                + name
                                                                + "') FROM generate_series(1, 50)"),
                                                50)
                                        .first())
                        .isEqualTo(1 + 50L * i);
            }

            assertThat(
                            Sql.range(statement.executeQuery("SELECT last_value FROM " + name), 1)
                                            .first()
                                    > 100)
                    .isEqualTo(reserves);
        }
    }
}
