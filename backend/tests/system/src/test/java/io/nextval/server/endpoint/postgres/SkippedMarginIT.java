package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Sql;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Hello;
import io.nextval.wire.NextByName;
import io.nextval.wire.Notice;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.SetValue;
import io.nextval.wire.Ticket;
import io.nextval.wire.Welcome;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** The warning that a new counter skipped the margin of a restore reaches every kind of caller. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SkippedMarginIT {
    private static final String SKIPPED = "01NV5";
    private static final String DRAW = "SELECT nextval('w')";
    private static final int GROUP = 1;
    private static final int CALLERS = 8;

    @TempDir static Path directory;
    private PostgresNode node;

    @BeforeAll
    void start() throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** Each test starts with two sequences that have a margin and no counter. */
    @BeforeEach
    void recreate() throws SQLException {
        for (String name : List.of("w", "v")) {
            sql("DROP SEQUENCE IF EXISTS " + name);
            sql("CREATE SEQUENCE " + name + " PER YEAR TIME ZONE 'UTC'");
            sql("ALTER SEQUENCE " + name + " NEW COUNTERS SKIP 1000");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    1 | SELECT nextval('w')
                    1 | SELECT nextval('w', on_date => '2099-05-05')
                    1 | SELECT number_for('w', 'key')
                    1 | SELECT nextval('w')::text
                    1 | SELECT nextval('w') FROM generate_series(1, 5)
                    1 | SELECT nextval('w'), nextval('w')
                    2 | SELECT nextval('w'), nextval('v')
                    1 | SELECT lpad(nextval('w')::text, 4, '0')
                    1 | SELECT min(nextval('w')) FROM generate_series(1, 5)
                    1 | SELECT nextval('w'), currval('w') FROM generate_series(1, 5)
                    """)
    void onlyTheStatementThatCreatesACounterWarns(int counters, String sql) throws SQLException {
        for (String client : List.of("jdbc", "extended", "simple")) {
            recreate();
            try (Connection connection = connect(client);
                    PreparedStatement draw = connection.prepareStatement(sql)) {
                assertThat(first(draw.executeQuery())).isEqualTo(1001);
                assertThat(states(draw)).as(client).hasSize(counters).containsOnly(SKIPPED);
                draw.execute();
                assertThat(states(draw)).as(client).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "extended", "simple"})
    void aStatementThatFailsAfterItsDrawStillWarns(String client) throws SQLException {
        try (Connection connection = connect(client);
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("SELECT 1 / (nextval('w') - 1001)"))
                    .hasFieldOrPropertyWithValue("SQLState", "22012");
            assertThat(states(statement)).containsExactly(SKIPPED);
            assertThatThrownBy(
                            () -> statement.execute("SELECT nextval('v'), 1 / (lastval() - 1001)"))
                    .hasFieldOrPropertyWithValue("SQLState", "22012");
            assertThat(states(statement)).containsExactly(SKIPPED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"extended", "simple"})
    void anArgumentOfExecuteWarns(String client) throws SQLException {
        try (Connection connection = connect(client);
                Statement statement = connection.createStatement()) {
            statement.execute("PREPARE echo(bigint) AS SELECT $1");
            assertThat(first(statement.executeQuery("EXECUTE echo(nextval('w'))"))).isEqualTo(1001);
            assertThat(states(statement)).containsExactly(SKIPPED);
        }
    }

    @Test
    void aBatchWarnsOnceForEachCounterEvenIfItFails() throws SQLException {
        try (Connection connection = connect("jdbc");
                Statement batch = connection.createStatement()) {
            batch.addBatch(DRAW);
            batch.addBatch(DRAW);
            batch.addBatch("SELECT nextval('v')");
            batch.addBatch("SELECT nextval('w', on_date => '2099-05-05')");
            batch.addBatch("DROP SEQUENCE missing");
            assertThatThrownBy(batch::executeBatch).isInstanceOf(BatchUpdateException.class);
            assertThat(states(batch)).containsExactly(SKIPPED, SKIPPED, SKIPPED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "extended"})
    void ofConcurrentCallersTheOneWithTheFirstNumberIsWarned(String client) throws Exception {
        CyclicBarrier together = new CyclicBarrier(CALLERS);
        Callable<String> caller =
                () -> {
                    try (Connection connection = connect(client);
                            Statement statement = connection.createStatement()) {
                        together.await();
                        return first(statement.executeQuery(DRAW)) + " " + states(statement);
                    }
                };
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        try {
            List<String> outcomes = new ArrayList<>();
            for (Future<String> outcome :
                    threads.invokeAll(Stream.generate(() -> caller).limit(CALLERS).toList())) {
                outcomes.add(outcome.get());
            }
            assertThat(outcomes)
                    .filteredOn(outcome -> outcome.contains(SKIPPED))
                    .containsExactly("1001 [01NV5]");
        } finally {
            threads.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?count=3"})
    void httpReturnsTheWarningInAHeaderAndInJson(String query) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + "/v1/sequences/w/next" + query))
                        .header("Accept", "application/json")
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        HttpResponse<String> response =
                HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

        assertThat(response.headers().firstValue("Nextval-Warning").orElse("")).contains(SKIPPED);
        assertThat(response.body()).contains("1001", "\"warning\"", "skipped 1000 values");
    }

    @ParameterizedTest
    @ValueSource(strings = {DRAW, "SELECT 1 / (nextval('w') - 1001)"})
    void theConsolePrintsTheWarningOnce(String sql) {
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(new StringWriter()),
                        new PrintWriter(err));
        int unused = new Launcher(streams).run(new String[] {"sql", "-c", sql, node.nativeUrl()});

        assertThat(err.toString()).startsWith("WARNING:").containsOnlyOnce("skipped 1000 values");
    }

    @Test
    void aRetryGetsTheWarningAgain() throws IOException {
        try (WireClient current = wire()) {
            Frame draw = new NextByName(GROUP, ticket(current), "public", "w", 3, true);
            Granted granted = (Granted) current.request(draw);

            assertThat(granted.notices()).extracting(Notice::sqlState).containsExactly(SKIPPED);
            assertThat(current.request(draw)).isEqualTo(granted);
        }
    }

    @Test
    void theWarningOfSetvalComesWithTheId() throws IOException, SQLException {
        sql("CREATE SEQUENCE keyed");
        sql("SELECT number_for('keyed', 'key')");
        try (WireClient client = wire()) {
            Frame set = new SetValue(GROUP, ticket(client), "public", "keyed", 1, false);
            Granted granted = (Granted) client.request(set);

            assertThat(granted.notices()).hasSize(1);
            assertThat(granted.sequenceId()).isPositive();
        }
    }

    private void sql(String statement) throws SQLException {
        Sql.execute(node.nativeUrl(), statement);
    }

    /** Connects with Nextval's driver, or with PostgreSQL's in the given query mode. */
    private Connection connect(String client) throws SQLException {
        return client.equals("jdbc")
                ? node.connectByOwnDriver()
                : node.connect("nextval", "", "?preferQueryMode=" + client);
    }

    private WireClient wire() throws IOException {
        int port = URI.create(node.nativeUrl().substring("jdbc:".length())).getPort();
        WireClient client =
                WireClient.raw(
                        new NodeAddress("n1", directory, port, 0, 0), Duration.ofSeconds(30));
        assertThat(client.request(new Hello(7, 7, "test", Map.of()))).isInstanceOf(Welcome.class);
        return client;
    }

    private static Ticket ticket(WireClient client) throws IOException {
        Registered registered = (Registered) client.request(new Register(GROUP, UUID.randomUUID()));
        return new Ticket(registered.registration(), 1, 1);
    }

    private static long first(ResultSet rows) throws SQLException {
        assertThat(rows.next()).isTrue();
        return rows.getLong(1);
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
