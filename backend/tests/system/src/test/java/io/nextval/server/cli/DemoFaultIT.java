package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the demo as a user would, and stops it in different ways. */
@Timeout(600)
@Tag("thorough")
final class DemoFaultIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Pattern DIRECTORY = Pattern.compile("server process(?:es)? in (.*)");
    private static final Pattern LEADER = Pattern.compile("leader n(\\d)");
    private static final Pattern VALUE = Pattern.compile(" nextval\\s+-+\\s+(\\d+)");

    @TempDir private Path directory = Path.of("");

    @Test
    void runsTheStatementsFromStandardInputAndStopsTheCluster() throws Exception {
        try (NextvalCommand demo = NextvalCommand.start(directory, Map.of(), "demo")) {
            demo.type("CREATE SEQUENCE s; SELECT NEXTVAL('s');\nSELECT NEXTVAL('s') AS a, ");
            demo.type("NEXTVAL('s') b FROM generate_series(1, 2)").typeEnd();
            assertThat(demo.awaitExit()).as("%s%s", demo.out(), demo.err()).isZero();
            assertThat(demo.out())
                    .contains("JDBC URL: jdbc:nextval://127.0.0.1:")
                    .containsPattern("CREATE SEQUENCE\\R nextval\\s+-+\\s+1\\s+\\(1 row\\)")
                    .containsPattern("\\(2 rows\\)");
            assertThat(Pattern.compile("Node n[123]: process").matcher(demo.out()).results())
                    .hasSize(3);
            assertThat(demo.servers()).noneMatch(ProcessHandle::isAlive);
            assertThat(dataDirectory(demo)).doesNotExist();
        }
    }

    @Test
    @Tag("nightly")
    void endsAtTheFirstFailingStatement() throws Exception {
        try (NextvalCommand demo =
                NextvalCommand.start(directory, Map.of(), "demo", "--nodes", "1")) {
            demo.type("SELECT 1; SELECT NEXTVAL('missing'); CREATE SEQUENCE later;").typeEnd();
            assertThat(demo.awaitExit()).isEqualTo(1);
            assertThat(demo.err()).contains("ERROR:  relation \"missing\" does not exist");
            assertThat(demo.out()).contains("(1 row)").doesNotContain("CREATE SEQUENCE");
            assertThat(demo.servers()).noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    @Tag("nightly")
    void losesNoNumberWhenTheLeaderIsKilledAndRestartedOnFixedPorts() throws Exception {
        int port = freePortRange();
        Path data = directory.resolve("data");
        try (NextvalCommand demo = demo(data, port)) {
            demo.type("CREATE SEQUENCE s; SELECT nextval('s');\n");
            demo.type("SELECT 'leader ' || leader FROM nextval.sequences WHERE name = 's';\n");
            await().atMost(PATIENCE).until(() -> LEADER.matcher(demo.out()).find());
            assertThat(demo.out())
                    .contains(
                            "jdbc:nextval://127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                                    .formatted(port, port + 10, port + 20),
                            "http://127.0.0.1:" + (port + 2),
                            "-p " + (port + 3),
                            "nextval server --config "
                                    + data.toRealPath().resolve("n1.properties"));
            int leader =
                    Integer.parseInt(
                            LEADER.matcher(demo.out())
                                    .results()
                                    .findFirst()
                                    .orElseThrow()
                                    .group(1));
            List<ProcessHandle> servers = demo.servers();

            kill(servers.get(leader - 1));
            demo.type("SELECT nextval('s');\n");
            await().atMost(PATIENCE).until(() -> values(demo).size() == 2);

            String config = data.resolve("n" + leader + ".properties").toString();
            try (NextvalCommand restarted =
                    NextvalCommand.start(directory, Map.of(), "server", "--config", config)) {
                await().atMost(PATIENCE).until(() -> restarted.out().contains("ready:"));
                assertThat(restarted.out())
                        .contains("postgres 127.0.0.1:" + (port + 10 * (leader - 1) + 3));
                // The quorum now depends on the restarted node.
                kill(servers.get(leader % 3));
                demo.type("SELECT nextval('s');").typeEnd();
                assertThat(demo.awaitExit()).as("%s%s", demo.out(), demo.err()).isZero();
                assertThat(values(demo)).containsExactly("1", "2", "3");
                kill(restarted.handle());
            }
        }
        assertContinuesWithItsLayoutOnly(data, port);
    }

    private void assertContinuesWithItsLayoutOnly(Path data, int port) throws Exception {
        try (NextvalCommand demo =
                NextvalCommand.start(directory, Map.of(), "demo", "--data", data.toString())) {
            demo.type("SELECT nextval('s');").typeEnd();
            assertThat(demo.awaitExit()).as("%s%s", demo.out(), demo.err()).isZero();
            assertThat(values(demo)).containsExactly("4");
        }
        try (NextvalCommand demo =
                NextvalCommand.start(
                        directory, Map.of(), "demo", "--data", data.toString(), "--nodes", "5")) {
            assertThat(demo.typeEnd().awaitExit()).isEqualTo(2);
            assertThat(demo.err()).contains("has 3 nodes, not 5");
        }
        try (NextvalCommand demo = demo(data, port + 1)) {
            assertThat(demo.typeEnd().awaitExit()).isEqualTo(2);
            assertThat(demo.err())
                    .contains("conflicts with the cluster in", "127.0.0.1:" + port, "omit --port");
        }
    }

    @Test
    @Tag("nightly")
    void refusesAFixedPortThatIsInUseAndStoresNoLayout() throws Exception {
        int port = freePortRange();
        Path data = directory.resolve("data");
        try (ServerSocket taken = listen(port + 23);
                NextvalCommand demo = demo(data, port)) {
            assertThat(demo.typeEnd().awaitExit()).isEqualTo(4);
            assertThat(demo.err())
                    .contains(
                            "node n3 cannot listen on 127.0.0.1:" + taken.getLocalPort(),
                            "use another --port");
            assertThat(data).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({"INT, 1", "TERM, 3", "HUP, 1", "KILL, 1"})
    @Tag("nightly")
    void leavesNoProcessBehindHoweverItEnds(String signal, int nodes) throws Exception {
        try (NextvalCommand demo =
                NextvalCommand.start(
                        directory, Map.of(), "demo", "--nodes", Integer.toString(nodes))) {
            await().atMost(PATIENCE).until(() -> demo.out().contains("Ready after"));
            List<ProcessHandle> servers = demo.servers();
            assertThat(servers).hasSize(nodes).allMatch(ProcessHandle::isAlive);
            long pid = demo.handle().pid();
            new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start().waitFor();
            await().atMost(PATIENCE)
                    .until(() -> servers.stream().noneMatch(ProcessHandle::isAlive));
            demo.awaitExit();
            if (!signal.equals("KILL")) {
                assertThat(dataDirectory(demo)).doesNotExist();
            }
        }
    }

    @Test
    @Tag("nightly")
    void reportsTheRequiredJavaVersion() throws Exception {
        Path bin = Files.createDirectories(directory.resolve("jdk11/bin"));
        Path java =
                Files.writeString(
                        bin.resolve("java"), "#!/bin/sh\necho 'openjdk version \"11.0.2\"'\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        String home = directory.resolve("jdk11").toString();
        try (NextvalCommand old =
                NextvalCommand.start(directory, Map.of("JAVA_HOME", home), "demo")) {
            assertThat(old.awaitExit()).isEqualTo(1);
            assertThat(old.err()).contains(java + " is Java 11, but 17 or newer is needed");
        }
    }

    @Test
    @Tag("nightly")
    void printsNoWarningsOfTheJvm() throws Exception {
        try (NextvalCommand version = NextvalCommand.start(directory, Map.of(), "version")) {
            assertThat(version.awaitExit()).isZero();
            assertThat(version.err()).isEmpty();
        }
    }

    private NextvalCommand demo(Path data, int port) throws IOException {
        return NextvalCommand.start(
                directory,
                Map.of(),
                "demo",
                "--data",
                data.toString(),
                "--port",
                Integer.toString(port));
    }

    private static List<String> values(NextvalCommand demo) throws IOException {
        return VALUE.matcher(demo.out()).results().map(match -> match.group(1)).toList();
    }

    private static void kill(ProcessHandle process) {
        process.destroyForcibly();
        await().atMost(PATIENCE).until(() -> !process.isAlive());
    }

    /** Returns the first of 24 consecutive free ports, below the ephemeral range. */
    private static int freePortRange() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(10_240, 32_000);
            try {
                for (int port = first; port < first + 24; port++) {
                    listen(port).close();
                }
                return first;
            } catch (IOException e) {
                if (attempt == 100) {
                    throw e;
                }
            }
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    private static Path dataDirectory(NextvalCommand demo) throws IOException {
        Matcher matcher = DIRECTORY.matcher(demo.err());
        assertThat(matcher.find()).isTrue();
        return Path.of(matcher.group(1));
    }
}
