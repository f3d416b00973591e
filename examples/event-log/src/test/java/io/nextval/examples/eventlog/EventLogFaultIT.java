package io.nextval.examples.eventlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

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
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    void theReaderMissesNoEvent() throws Exception {
        assumeThat(shell(PYTHON + " -c 'import psycopg2' && psql -V").exitCode())
                .as("psql and psycopg2 are installed")
                .isZero();
        TestCluster cluster = startCluster();
        try (EmbeddedPostgres server = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start()) {
            variables.put("PGPORT", Integer.toString(server.getPort()));
            Readme readme = Readme.ofThisModule();
            readme.assertShows(readme.run(variables));
            List<String> urls =
                    DATABASES.stream().map(name -> server.getJdbcUrl("postgres", name)).toList();

            Process reader = follow();
            long committed = 3;
            try (Writers writers = new Writers(urls, Seed.next("EventLogFaultIT"))) {
                killAndFreeze(cluster);
                committed += writers.stop();
            }
            long last = committed;
            await().atMost(LIMIT).until(() -> printed().size() >= last);
            assertThat(printed()).isEqualTo(stored(urls));
            assertThat(printed().stream().map(EventLogFaultIT::numberOf))
                    .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
            assertThat(reader.isAlive()).isTrue();

            waitsAtAnOpenNumberAndPassesAVoidOne(cluster, urls, last);
            Sql.execute(urls.get(1), "DELETE FROM outbox WHERE number = 2");
            Run stopped = readOnce(0);
            assertThat(stopped.output()).hasLineCount(1);
            assertThat(stopped.errors()).contains("no table has event 2");
            assertThat(stopped.exitCode()).isOne();
            Run twice = shell(reader("--once") + " dbname=orders");
            assertThat(twice.errors()).contains("two rows have the number");
            assertThat(twice.exitCode()).isOne();
        }
    }

    private TestCluster startCluster() {
        TestCluster cluster = clusters.prepare(3);
        List<String> hosts = FreePorts.next(3).stream().map(port -> "127.0.0.1:" + port).toList();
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

    private void waitsAtAnOpenNumberAndPassesAVoidOne(
            TestCluster cluster, List<String> urls, long last) throws Exception {
        String open = Long.toString(Sql.next(cluster.url(), "events"));
        Sql.execute(urls.get(0), "INSERT INTO outbox (payload) VALUES ('0')");
        await().atMost(LIMIT)
                .until(() -> stored(urls).size() > last && openNumbers(cluster).size() == 1);
        assertThat(readOnce(last)).isEqualTo(new Run(0, "", ""));

        Sql.execute(cluster.url(), "SELECT void('events', " + open + ", 'drawn by hand')");
        assertThat(readOnce(last)).isEqualTo(new Run(0, (last + 2) + " orders 0\n", ""));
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
        Path command = Distribution.find().directory().resolve("bin/nextval");
        return start(
                command + " number \"$URL\" --table-file orders.table --table-file payments.table",
                Redirect.INHERIT);
    }

    private Process follow() throws IOException {
        return start(reader(""), Redirect.to(folder.resolve("printed").toFile()));
    }

    private Run readOnce(long after) throws IOException, InterruptedException {
        return shell(reader("--once --after " + after));
    }

    private static String reader(String options) {
        return "%s %s %s \"$NODES\" dbname=orders dbname=payments"
                .formatted(PYTHON, READER, options);
    }

    private Run shell(String command) throws IOException, InterruptedException {
        return Run.of(command, folder, variables);
    }

    private Process start(String command, Redirect output) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", "exec " + command)
                        .directory(folder.toFile())
                        .redirectOutput(output)
                        .redirectError(Redirect.INHERIT);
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
