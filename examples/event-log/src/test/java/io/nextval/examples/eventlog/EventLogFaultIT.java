package io.nextval.examples.eventlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.examples.eventlog.Writers.Event;
import io.nextval.examples.harness.Readme;
import io.nextval.examples.harness.Run;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;

/** The reader prints every committed event once and in order, whatever is killed. */
@Timeout(600)
@Tag("thorough")
@Tag("nightly")
final class EventLogFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path READER = SourceTree.ROOT.resolve("examples/event-log/reader.py");
    private static final List<String> DATABASES = List.of("orders", "payments");

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir Path folder;

    private final Map<String, String> variables = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void theReaderGetsEveryEventInThePromisedOrder() throws Exception {
        TestCluster cluster = startCluster(3);
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            List<String> urls = runExample(server);
            Process reader = follow("");
            Map<String, Event> events;
            try (Writers writers = new Writers(urls, Seed.next("EventLogFaultIT"))) {
                killAndFreeze(cluster);
                events = writers.stop();
            }
            long last = 3L + events.size();
            await().atMost(LIMIT).until(() -> printed().size() >= last);
            assertThat(printed()).isEqualTo(stored(urls));
            assertThat(printed().stream().map(EventLogFaultIT::numberOf))
                    .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
            assertThat(reader.isAlive()).isTrue();
            for (String database : DATABASES) {
                assertOrder(
                        printed().stream()
                                .skip(3)
                                .map(line -> line.split(" ", -1))
                                .filter(words -> words[1].equals(database))
                                .map(words -> requireNonNull(events.get(words[2])))
                                .toList());
            }
        }
    }

    private static void assertOrder(List<Event> byNumber) {
        assertThat(byNumber).hasSizeGreaterThan(100);
        for (int i = 0; i < byNumber.size(); i++) {
            Event event = byNumber.get(i);
            assertThat(byNumber.stream().skip(i).filter(later -> later.precedes(event)).toList())
                    .as("the events that %s has overtaken", event)
                    .isEmpty();
        }
    }

    @Test
    void theReaderSaysWhyItWaitsAndSkipsNothingByItself() throws Exception {
        String cluster = startCluster(1).url();
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            String orders = runExample(server).get(0);
            Run twice = shell(reader("--once") + " dbname=orders");
            assertThat(twice.errors()).contains("two rows have the number");
            assertThat(twice.exitCode()).isOne();

            wakesWhenARowHasItsNumberBack(orders);
            reportsAnOpenNumber(cluster, orders);
            passesOnlyTheLossesThatItIsToldOf(cluster, orders);
            beginsAfterAPurge(cluster, orders);
            passesSkippedNumbers(cluster, orders);
        }
    }

    @Test
    void aNewReaderPassesOnlyTheNumbersBeforeAllEvents() throws Exception {
        startCluster(1);
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            List<String> urls = runExample(server);
            Sql.execute(urls.get(1), "INSERT INTO outbox (payload) VALUES ('4')");
            numbering(0, "--once");
            Sql.execute(urls.get(1), "DELETE FROM outbox WHERE number = 2");

            Run run = shell(reader("--once"));
            assertThat(run.output()).startsWith("1 orders").hasLineCount(1);
            assertThat(run.errors()).contains("no table has event 2", "--after");
            assertThat(run.exitCode()).isOne();
            assertThat(shell(reader("--once --after 2")).output()).hasLineCount(2);

            Sql.execute(urls.get(0), "DELETE FROM outbox");
            assertThat(shell(reader("--once")))
                    .isEqualTo(new Run(0, "4 payments 4\n", beginning(3)));

            Sql.execute(
                    urls.get(1),
                    "INSERT INTO outbox (payload) SELECT '0' FROM generate_series(5, 2500)");
            numbering(0, "--once");
            correct(
                    urls.get(1),
                    "DELETE FROM outbox WHERE number NOT IN (2222, 2500); UPDATE outbox SET number = NULL WHERE number = 2222");
            Process reader = follow("");
            awaitReport("waiting at event 2222");
            numbering(0, "--once");
            await().atMost(LIMIT)
                    .until(() -> printed().equals(List.of("2222 payments 0", "2500 payments 0")));
            reader.destroyForcibly().waitFor();
        }
    }

    /** The backup has the events 1 and 3 without their numbers, and lacks event 2. */
    @Test
    void aRestoredEventKeepsItsKeyAndACorrectionItsNumber() throws Exception {
        String cluster = startCluster(1).url();
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            List<String> urls = runExample(server);
            String before = shell(reader("--once --keys")).output();
            List<String> keys = before.lines().map(line -> line.split(" ", -1)[1]).toList();
            assertThat(keys).hasSize(3).doesNotHaveDuplicates();
            summarize(cluster);
            correct(urls.get(0), "UPDATE outbox SET number = NULL");
            correct(urls.get(1), "DELETE FROM outbox");

            correct(
                    urls.get(0),
                    "UPDATE outbox SET number = 1 WHERE nextval_key = '%s'".formatted(keys.get(0)));
            correct(
                    urls.get(1),
                    "INSERT INTO outbox (number, nextval_key, payload) VALUES (2, '%s', '{\"paid\": 17}')"
                            .formatted(keys.get(1)));
            numbering(0, "--once");
            assertThat(shell(reader("--once --keys --lost 3-3")).output())
                    .isEqualTo(before.replace("\n3 ", "\n4 "));

            Sql.execute(cluster, "ALTER SEQUENCE events SUMMARIZE AFTER '1 day' KEEP KEYS '1 day'");
            String open = "INSERT INTO outbox (number, nextval_key, payload) VALUES (5, '%s', '5')";
            correct(urls.get(0), open.formatted(draw(cluster)));
            numbering(0, "--once");
            assertThat(shell(reader("--once --after 4")).output()).isEqualTo("5 orders 5\n");
        }
    }

    private static void correct(String url, String sql) throws SQLException {
        Sql.execute(url, "BEGIN; SET LOCAL nextval.correction = 'on'; " + sql + "; COMMIT");
    }

    private static void summarize(String cluster) throws SQLException {
        Sql.execute(
                cluster, "ALTER SEQUENCE events KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        String whole = "SELECT 1 FROM nextval.numbers WHERE state = 'settled'";
        await().atMost(LIMIT).until(() -> Sql.rows(cluster, whole).isEmpty());
    }

    /** The reader does not poll, so only the notifications can have woken it. */
    private void wakesWhenARowHasItsNumberBack(String orders) throws Exception {
        correct(orders, "UPDATE outbox SET number = NULL WHERE number = 3");
        Process reader = follow("--poll 3600");
        awaitReport("waiting at event 3: row 3 in orders must get its number back");
        assertThat(printed()).hasSize(2);
        numbering(0, "--once");
        await().atMost(LIMIT).until(() -> printed().size() == 3);
        Sql.execute(orders, "INSERT INTO outbox (payload) VALUES ('4')");
        numbering(0, "--once");
        await().atMost(LIMIT).until(() -> printed().contains("4 orders 4"));
        reader.destroyForcibly().waitFor();
    }

    private void reportsAnOpenNumber(String cluster, String orders) throws Exception {
        UUID key = draw(cluster);
        draw(cluster);
        Sql.execute(
                orders, "INSERT INTO outbox (payload, nextval_key) VALUES ('5', '" + key + "')");
        Process reader;
        try (Connection other = DriverManager.getConnection(orders);
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT 1 FROM outbox WHERE number IS NULL FOR UPDATE");
            reader = follow("--after 4");
            awaitReport("waiting at the open number 5: row 5 in orders is locked by the process");
        }
        awaitReport("waiting at the open number 5: row 5 in orders lacks it");
        Sql.execute(orders, "INSERT INTO outbox (payload) VALUES ('7')");
        numbering(0, "--once");
        awaitReport("waiting at the open number 6: no table has its row");

        Sql.execute(orders, "ALTER DATABASE payments ALLOW_CONNECTIONS false");
        Sql.execute(
                orders,
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'payments'");
        awaitReport("waiting at the open number 6: connection");
        Sql.execute(orders, "ALTER DATABASE payments ALLOW_CONNECTIONS true");

        assertThat(printed()).containsExactly("5 orders 5");
        numbering(0, "--void-lost");
        await().atMost(LIMIT).until(() -> printed().equals(List.of("5 orders 5", "7 orders 7")));
        reader.destroyForcibly().waitFor();
    }

    private void passesOnlyTheLossesThatItIsToldOf(String cluster, String orders) throws Exception {
        draw(cluster);
        Sql.execute(cluster, "SELECT settle('events', 8)");
        Sql.execute(orders, "INSERT INTO outbox (payload) VALUES ('9')");
        numbering(0, "--once");
        assertStops("--after 7", "no table has event 8");
        assertThat(numbering(1, "--void-lost")).contains("--lost 8-8");

        summarize(cluster);
        assertStops("--after 7", "no table has event 8");
        assertThat(shell(reader("--once --after 5 --lost 7-9")))
                .isEqualTo(new Run(0, "7 orders 7\n9 orders 9\n", ""));
    }

    private void beginsAfterAPurge(String cluster, String orders) throws Exception {
        purge(cluster, orders, 4);
        assertThat(shell(reader("--once --lost 8-8")))
                .isEqualTo(new Run(0, "5 orders 5\n7 orders 7\n9 orders 9\n", beginning(4)));
        purge(cluster, orders, 9);
        assertThat(shell(reader("--once"))).isEqualTo(new Run(0, "", beginning(9)));
        assertStops("--after 7", "event 8 was purged");
    }

    private static String beginning(int position) {
        return "no table has an event up to " + position + "; beginning after it\n";
    }

    /** A restore of the cluster skips so many. */
    private void passesSkippedNumbers(String cluster, String orders) throws Exception {
        Sql.execute(cluster, "SELECT advance('events', 90000000000)");
        Sql.execute(
                orders, "INSERT INTO outbox (payload) SELECT '0' FROM generate_series(1, 1500)");
        numbering(0, "--once");
        assertThat(shell(reader("--once --after 9")).output())
                .startsWith("90000000001 orders 0\n")
                .hasLineCount(1500);
    }

    private static void purge(String cluster, String orders, long last) throws SQLException {
        for (String url : List.of(orders, orders.replace("/orders", "/payments"))) {
            Sql.execute(url, "DELETE FROM outbox WHERE number <= " + last);
        }
        Sql.execute(cluster, "SELECT forget('events', " + last + ")");
    }

    /** Draws as the numbering does, and returns the key of the row. */
    private static UUID draw(String cluster) throws SQLException {
        UUID key = UUID.randomUUID();
        Sql.execute(cluster, "SELECT number_for('events', 'row@key:" + key + "')");
        return key;
    }

    private void awaitReport(String text) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(folder.resolve("reports")).content().contains(text));
    }

    private void assertStops(String options, String text) throws Exception {
        Run run = shell(reader("--once " + options));
        assertThat(run.errors()).contains(text);
        assertThat(run.output()).isEmpty();
        assertThat(run.exitCode()).isOne();
    }

    /** Runs the README's command, and returns the URLs of its databases. */
    private List<String> runExample(EmbeddedPostgres server) throws Exception {
        variables.put("PGPORT", Integer.toString(server.getPort()));
        Readme readme = Readme.ofThisModule();
        readme.assertShows(readme.run(variables));
        return DATABASES.stream().map(name -> server.getJdbcUrl("postgres", name)).toList();
    }

    private TestCluster startCluster(int nodes) throws IOException, InterruptedException {
        assumeThat(shell(PYTHON + " -c 'import psycopg2' && psql -V").exitCode())
                .as("psql and psycopg2 are installed")
                .isZero();
        TestCluster cluster = clusters.prepare(nodes);
        List<String> hosts =
                FreePorts.next(nodes).stream().map(port -> "127.0.0.1:" + port).toList();
        for (int i = 0; i < hosts.size(); i++) {
            cluster.nodes().get(i).startBy(List.of("env", "NEXTVAL_POSTGRES=" + hosts.get(i)));
        }
        cluster.restartAll();
        variables.put("URL", cluster.url());
        variables.put(
                "NODES",
                "postgresql://"
                        + String.join(",", hosts)
                        + "/nextval?connect_timeout=5&target_session_attrs=read-write");
        variables.put("FOLDER", folder.toString());
        variables.put("PGHOST", "127.0.0.1");
        variables.put("PGUSER", "postgres");
        variables.put("PYTHON", PYTHON);
        return cluster;
    }

    /** Each fault hits while events flow, and the reader must advance after it. */
    private void killAndFreeze(TestCluster cluster) throws Exception {
        Process numbering = number();
        awaitMoreEvents();
        NodeProcess ofReader = cluster.nodes().get(0);
        ofReader.pause();
        awaitMoreEvents();
        ofReader.resume();
        for (int round = 0; round < 3; round++) {
            await("the numbering is between a draw and its settle")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> !openNumbers(cluster).isEmpty());
            numbering.destroyForcibly().waitFor();
            numbering = number();
            awaitMoreEvents();
            NodeProcess leader = cluster.leaderOf(cluster.groupOf("events"));
            leader.kill();
            awaitMoreEvents();
            cluster.restart(leader);
            cluster.awaitLeaders();
        }
    }

    private static List<String> openNumbers(TestCluster cluster) throws SQLException {
        return Sql.rows(
                cluster.url(),
                "SELECT number FROM nextval.numbers WHERE sequence_name = 'events' AND state = 'open'");
    }

    /** Waits for more events than the reader can have fetched already. */
    private void awaitMoreEvents() throws IOException, SQLException {
        String url = String.valueOf(variables.get("URL"));
        long settled = Long.parseLong(Sql.rows(url, "SELECT settled('events')").get(0));
        await().atMost(LIMIT).until(() -> printed().size() > settled + 100);
    }

    private Process number() throws IOException {
        return start(numberCommand(), Redirect.INHERIT, Redirect.INHERIT);
    }

    private String numbering(int exitCode, String option) throws IOException, InterruptedException {
        Run run = shell(numberCommand() + ' ' + option);
        assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
        return run.output();
    }

    private static String numberCommand() {
        return Distribution.find().directory().resolve("bin/nextval")
                + " number \"$URL\" --table-file orders.table --table-file payments.table";
    }

    private Process follow(String options) throws IOException {
        return start(
                reader(options),
                Redirect.to(folder.resolve("printed").toFile()),
                Redirect.to(folder.resolve("reports").toFile()));
    }

    private static String reader(String options) {
        return "%s %s %s \"$NODES\" dbname=orders dbname=payments"
                .formatted(PYTHON, READER, options);
    }

    private Run shell(String command) throws IOException, InterruptedException {
        return Run.of(command, folder, variables);
    }

    private Process start(String command, Redirect output, Redirect errors) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", "exec " + command)
                        .directory(folder.toFile())
                        .redirectOutput(output)
                        .redirectError(errors);
        builder.environment().putAll(variables);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private List<String> printed() throws IOException {
        return Files.readAllLines(folder.resolve("printed"));
    }

    /** The numbered rows of all tables, as the reader should print them. */
    private static List<String> stored(List<String> urls) throws SQLException {
        List<String> lines = new ArrayList<>();
        for (String url : urls) {
            lines.addAll(
                    Sql.rows(
                            url,
                            "SELECT concat_ws(' ', number, current_database(), payload) FROM outbox"
                                    + " WHERE number IS NOT NULL"));
        }
        lines.sort(Comparator.comparingLong(EventLogFaultIT::numberOf));
        return lines;
    }

    private static long numberOf(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }
}
