package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/** Settling and voiding by key or code, through Nextval's driver and through PostgreSQL's. */
@Timeout(120)
final class SettleDocumentsIT {
    @TempDir private static Path directory = Path.of("");
    private static PostgresNode node;

    @BeforeAll
    static void start() throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void draw() throws SQLException {
        Sql.execute(node.nativeUrl(), "DROP SEQUENCE IF EXISTS inv");
        Sql.execute(
                node.nativeUrl(),
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER YEAR FORMAT '{YY}-{N}'");
        for (String draw :
                List.of(
                        "'acme', on_date => '2025-12-31', key => 'A'",
                        "'acme', on_date => '2026-01-01', key => 'B'",
                        "'beta', on_date => '2026-01-01', key => 'A'")) {
            Sql.execute(node.nativeUrl(), "SELECT nextcode('inv', series => " + draw + ")");
        }
    }

    private static Connection connect(boolean pgjdbc) throws SQLException {
        return pgjdbc ? node.connect("nextval", "", "") : node.connectByOwnDriver();
    }

    private static List<String> accounts() throws SQLException {
        return Sql.rows(
                node.nativeUrl(),
                "SELECT series, code, state FROM nextval.numbers ORDER BY series, code");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryAfterNewYearIsWarnedAndVoidsItsOwnNumber(boolean pgjdbc) throws SQLException {
        try (Connection connection = connect(pgjdbc);
                Statement statement = connection.createStatement()) {
            for (String call :
                    List.of(
                            "number_for('inv', 'A'",
                            "nextcode('inv', key => 'A'",
                            "void('inv', key => 'A', reason => 'failed'")) {
                statement.execute(
                        "SELECT " + call + ", series => 'acme', on_date => '2026-01-01')");
                assertThat(statement.getWarnings().getSQLState()).isEqualTo("01NV6");
                assertThat(statement.getWarnings().getMessage()).contains("2025");
            }
            statement.execute(
                    "SELECT nextcode('inv', key => 'B', series => 'acme', on_date => '2026-07-01')");
            assertThat((Object) statement.getWarnings()).isNull();
        }
        assertThat(accounts())
                .containsExactly("acme|25-1|void", "acme|26-1|open", "beta|26-1|open");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batchesNeedNoDate(boolean pgjdbc) throws SQLException {
        try (Connection connection = connect(pgjdbc);
                PreparedStatement settle =
                        connection.prepareStatement("SELECT settle('inv', key => ?, series => ?)");
                PreparedStatement cancel =
                        connection.prepareStatement(
                                "SELECT void('inv', code => ?, series => ?, reason => 'cancelled')")) {
            for (String series : List.of("acme", "beta", "beta")) {
                settle.setString(1, "A");
                settle.setString(2, series);
                settle.addBatch();
            }
            assertThat(settle.executeBatch()).hasSize(3);
            cancel.setString(1, "26-1");
            cancel.setString(2, "acme");
            cancel.addBatch();
            assertThat(cancel.executeBatch()).hasSize(1);
        }
        assertThat(accounts())
                .containsExactly("acme|25-1|settled", "acme|26-1|void", "beta|26-1|settled");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneCallEndsNumbersOfSeveralCountersOrNone(boolean pgjdbc) throws SQLException {
        try (Connection connection = connect(pgjdbc);
                PreparedStatement settle =
                        connection.prepareStatement(
                                "SELECT settle('inv', key => ARRAY['A', ?, 'A'], series => ARRAY['acme', 'acme', 'beta'])")) {
            settle.setString(1, "unknown");
            assertThatThrownBy(settle::executeQuery)
                    .hasMessageContaining("\"unknown\" has no number");
            assertThat(accounts()).allMatch(row -> row.endsWith("open"));
            settle.setString(1, "B");
            for (long changed : List.of(3L, 0L)) {
                try (ResultSet row = settle.executeQuery()) {
                    assertThat(row.next()).isTrue();
                    assertThat(row.getLong(1)).isEqualTo(changed);
                }
            }
        }
    }

    @Test
    void refusesArgumentsThatDoNotIdentifyOneDocument() throws SQLException {
        Map<String, String> refusals =
                Map.of(
                        "settle('inv', key => 'A')", "series",
                        "settle('inv', code => '26-7', series => 'acme')", "has no account",
                        "settle('inv', code => '2026-1', series => 'acme')",
                                "does not fit the format",
                        "settle('inv', code => '26-1', key => 'B', series => 'acme')", "settle",
                        "settle('inv', key => '', series => 'acme')", "the key is empty",
                        "settle('inv', '26-1', series => 'acme')", "code =>",
                        "settle('inv', key => ARRAY['A'], series => ARRAY['acme', 'beta'])",
                                "has 2 elements",
                        "void('inv', key => 'A', series => 'acme')", "reason");
        refusals.forEach(
                (call, words) ->
                        assertThat(Sql.failure(node.nativeUrl(), "SELECT " + call).getMessage())
                                .as(call)
                                .contains(words));
        assertThat(accounts()).allMatch(row -> row.endsWith("open"));
    }
}
