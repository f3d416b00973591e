package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLWarning;

import tools.jackson.databind.json.JsonMapper;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The warning that a key's number is void reaches the caller on every endpoint. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class VoidKeyIT {
    private static final String VOID = "01NV3";
    private static final String ASK = "SELECT number_for('notes', ?)";
    private static final String REASON = "gr\u00f6\u00dfer \"100%\"\r\nSet-Cookie: a=b";

    /** More than a chain of other warnings may hold. */
    private static final int VOID_KEYS = 120;

    @TempDir static Path directory;
    private PostgresNode node;

    @BeforeAll
    void start() throws Exception {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        try (Connection connection = DriverManager.getConnection(node.nativeUrl());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE notes WITH ACCOUNTS");
            assertThat(batchWarnings(connection)).isEmpty();
            try (PreparedStatement cancel =
                    connection.prepareStatement("SELECT void('notes', ?, ?)")) {
                for (int number = 1; number <= VOID_KEYS; number++) {
                    cancel.setInt(1, number);
                    cancel.setString(2, REASON);
                    cancel.execute();
                }
            }
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private static List<String> batchWarnings(Connection connection) throws SQLException {
        try (PreparedStatement ask = connection.prepareStatement(ASK)) {
            for (int i = 1; i <= VOID_KEYS + 1; i++) {
                ask.setString(1, "k" + i);
                ask.addBatch();
            }
            ask.executeBatch();
            List<String> warnings = new ArrayList<>();
            for (SQLWarning each = ask.getWarnings(); each != null; each = each.getNextWarning()) {
                warnings.add(each.getSQLState() + " " + each.getMessage());
            }
            return warnings;
        }
    }

    /** Returns the warning of the first key; a key whose number is open has none. */
    private static SQLWarning warning(Connection connection) throws SQLException {
        try (PreparedStatement ask = connection.prepareStatement(ASK)) {
            ask.setString(1, "k1");
            try (ResultSet row = ask.executeQuery()) {
                assertThat(row.next()).isTrue();
                assertThat(row.getLong(1)).isEqualTo(1);
            }
            SQLWarning warning = ask.getWarnings();
            assertThat((Throwable) warning)
                    .hasFieldOrPropertyWithValue("SQLState", VOID)
                    .hasMessageContaining("void");
            ask.setString(1, "k" + (VOID_KEYS + 1));
            ask.execute();
            assertThat((Throwable) ask.getWarnings()).isNull();
            return warning;
        }
    }

    @Test
    void jdbcHasAWarningForEachVoidKey() throws SQLException {
        try (Connection connection = DriverManager.getConnection(node.nativeUrl())) {
            SQLWarning unused = warning(connection);
            assertThat(batchWarnings(connection))
                    .hasSize(VOID_KEYS)
                    .doesNotHaveDuplicates()
                    .allMatch(text -> text.startsWith(VOID));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?preferQueryMode=simple"})
    void postgresClientsGetANoticeOfSeverityWarning(String options) throws SQLException {
        try (Connection connection = node.connect("anna", "", options)) {
            assertThat(((PSQLWarning) warning(connection)).getServerErrorMessage())
                    .hasFieldOrPropertyWithValue("severity", "WARNING");
        }
    }

    @Test
    void theConsolePrintsTheWarningWithTheNumber() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));
        String[] arguments = {"sql", "-c", "SELECT number_for('notes', 'k2')", node.nativeUrl()};
        assertThat(new Launcher(streams).run(arguments)).isZero();
        assertThat(out.toString()).contains("2").doesNotContain("WARNING");
        assertThat(err.toString()).startsWith("WARNING:").contains("void");
    }

    private HttpResponse<String> post(String key, String accept) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + "/v1/sequences/notes/next"))
                        .headers("Idempotency-Key", key, "Accept", accept)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void httpReturnsTheWarningInAHeaderAndInJson() throws Exception {
        String message;
        try (Connection connection = DriverManager.getConnection(node.nativeUrl())) {
            message = warning(connection).getMessage();
        }
        HttpResponse<String> text = post("k1", "text/plain");
        HttpResponse<String> json = post("k1", "application/json");

        assertThat(message).contains("gr\u00f6\u00dfer", "Set-Cookie");
        assertThat(text.body()).isEqualTo("1\n");
        assertThat(JsonMapper.shared().readValue(json.body(), Object.class))
                .isEqualTo(Map.of("value", 1, "warning", message));
        for (HttpResponse<String> answer : List.of(text, json)) {
            Matcher header =
                    Pattern.compile("%\"([ !#-~]*)\";sqlstate=\"01NV3\"")
                            .matcher(answer.headers().firstValue("Nextval-Warning").orElse(""));
            assertThat(header.matches()).as("%s", answer.headers()).isTrue();
            assertThat(URLDecoder.decode(header.group(1), StandardCharsets.UTF_8))
                    .isEqualTo(message);
            assertThat(answer.headers().firstValue("Set-Cookie")).isEmpty();
        }
        assertThat(
                        post("k" + (VOID_KEYS + 1), "text/plain")
                                .headers()
                                .firstValue("Nextval-Warning"))
                .isEmpty();
    }
}
