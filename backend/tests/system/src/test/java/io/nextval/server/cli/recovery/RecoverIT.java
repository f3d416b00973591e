package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code nextval recover} on copies of one node's directory from a lost three-node cluster. */
@Timeout(240)
@Tag("thorough")
final class RecoverIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String OTHERS = "n1, n3";

    private static final List<String> EVERYTHING =
            List.of(
                    "CREATE USER anna PASSWORD 'hush'",
                    "CREATE SCHEMA shop",
                    "CREATE SEQUENCE orders",
                    "SELECT nextval('orders') FROM generate_series(1, 41)",
                    "COMMENT ON SEQUENCE orders IS 'One for each'",
                    "GRANT USAGE ON SEQUENCE orders TO anna",
                    "CREATE SEQUENCE shop.down INCREMENT -3",
                    "ALTER SEQUENCE shop.down OWNER TO anna",
                    "SELECT nextval('shop.down') FROM generate_series(1, 2)",
                    "CREATE SEQUENCE fast CACHE 50",
                    "CREATE SEQUENCE few MAXVALUE 500",
                    "CREATE SEQUENCE ring MAXVALUE 700 CYCLE",
                    "CREATE SEQUENCE set_back",
                    "SELECT setval('set_back', 9000)",
                    "SELECT setval('set_back', 5)",
                    "CREATE SEQUENCE codes WITH SERIES MAXVALUE 20000",
                    "ALTER SEQUENCE codes ADVANCE COUNTERS ('a', NULL, 41), ('set_back', NULL, 9000), ('few', NULL, 19500)",
                    "SELECT setval('codes', 5, series => 'set_back')",
                    "ALTER SEQUENCE codes NEW COUNTERS SKIP 30",
                    "SELECT setval('codes', 2, series => 'set_early')",
                    "ALTER SEQUENCE codes NEW COUNTERS SKIP 0",
                    "CREATE SEQUENCE again PER YEAR",
                    "SELECT setval('again', 300, on_date => '2026-01-01')",
                    "DROP SEQUENCE again",
                    "CREATE SEQUENCE again PER YEAR",
                    "CREATE SEQUENCE gone",
                    "DROP SEQUENCE gone");

    private static final String NUMBERS = "--margin=*=1000";
    private static final String FEW = "--margin=few=1000";

    @TempDir private static Path directory = Path.of("");

    @TempDir private Path own = Path.of("");

    /** The Raft address of n2 in the old cluster. */
    private static HostPort raft = ANY;

    /**
     * Embedded nodes take no snapshot after their start. A snapshot would prove that the statements
     * before it were committed, and the tests are about those that may not have been.
     */
    @BeforeAll
    static void leaveOneDirectory() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(directory, NodeConfig::asEmbedded)) {
            run(nodes.node(2), EVERYTHING);
            raft = nodes.node(2).raftAddress();
        }
    }

    private static void run(Node node, List<String> statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static String url(Node node) {
        return "jdbc:nextval://" + node.clientAddress();
    }

    /** The directory of n2 as it was left. */
    private Path left() throws IOException {
        Path copy = own.resolve("n2");
        copy(directory.resolve("n2"), copy);
        return copy;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        to.resolve(from.relativize(file).toString()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static Node start(Path data) throws InterruptedException {
        Node node = Node.start(new NodeConfig("n2", data, ANY, null, raft, ANY, Map.of()));
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        return node;
    }

    private static String read(Node node, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            StringBuilder text = new StringBuilder();
            while (rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    text.append(i == 1 ? "" : " ").append(rows.getString(i));
                }
                text.append('\n');
            }
            return text.toString();
        }
    }

    private static void assertServes(Path data) throws Exception {
        try (Node node = start(data)) {
            assertThat(read(node, "SELECT nextval('orders')")).isEqualTo("10000042\n");
        }
    }

    @Test
    void advancesEachSequenceAndChangesNothingElse() throws Exception {
        Path data = left();

        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();

        try (Node node = start(data)) {
            assertThat(read(node, "SELECT nextval('orders'), nextval('shop.down')"))
                    .isEqualTo("10000042 -10000009\n");
            assertThat(read(node, "SELECT nextval('ring'), nextval('set_back')"))
                    .isEqualTo("301 10009001\n");
            assertThat(Long.parseLong(read(node, "SELECT nextval('fast')").strip()))
                    .isGreaterThan(10_000_050);
            assertThat(read(node, "SELECT last_value, is_called FROM few")).isEqualTo("500 true\n");
            assertThat(read(node, "SELECT comment FROM nextval.sequences WHERE name = 'orders'"))
                    .isEqualTo("One for each\n");
            assertThat(read(node, "SELECT name, grantee, privilege FROM nextval.grants"))
                    .contains("orders anna USAGE");
            assertThat(read(node, "SELECT sequenceowner FROM pg_sequences WHERE schemaname='shop'"))
                    .isEqualTo("anna\n");
            assertThat(
                            read(
                                    node,
                                    "SELECT series, last_value FROM nextval.series ORDER BY last_value"))
                    .isEqualTo("set_early 1030\na 1041\nnull 1300\nset_back 10000\nfew 20000\n");
            assertThat(read(node, "SELECT nextval('codes', series => 'unknown')"))
                    .isEqualTo("1031\n");
            assertThat(read(node, "SELECT id FROM nextval.nodes")).isEqualTo("n2\n");
            run(node, List.of("CREATE SCHEMA a", "CREATE SEQUENCE a.b", "DROP SCHEMA a CASCADE"));
        }
    }

    /** The recovered node's log begins after a snapshot, which it must send to the new nodes. */
    @Test
    void othersJoinIt() throws Exception {
        Path data = left();
        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();

        try (Node first = start(data)) {
            NodeConfig config =
                    new NodeConfig("n1", own.resolve("new"), ANY, null, ANY, ANY, Map.of())
                            .joining(List.of(first.raftAddress()));
            try (Node joined = Node.start(config)) {
                assertThat(joined.awaitReady(Duration.ofSeconds(90))).isTrue();
                await("n1 has all logs")
                        .atMost(Duration.ofSeconds(60))
                        .until(
                                () ->
                                        read(first, "SELECT id, role, behind FROM nextval.nodes")
                                                .contains("n1 learner 0\n"));
                assertThat(read(joined, "SELECT nextval('orders')")).isEqualTo("10000042\n");
            }
        }
    }

    @Test
    void refusesAReplicaThatIsMarkedAsDifferingUntilTheOperatorRemovesTheMark() throws Exception {
        Path data = left();
        Path mark;
        try (Stream<Path> files = Files.walk(data)) {
            mark =
                    files.filter(file -> file.endsWith("current"))
                            .findAny()
                            .orElseThrow()
                            .resolve("differs");
        }
        Files.createFile(mark);

        RecoverRun run = RecoverRun.of(data, "--yes", NUMBERS, FEW);

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains("differs from", mark.toString());
        Files.delete(mark);
        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();
    }

    @Test
    void printsThePlanAndChangesNothingWithoutATerminal() throws Exception {
        Path data = left();

        RecoverRun run = RecoverRun.of(data, NUMBERS, FEW);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("nothing was changed", "--yes").hasLineCount(1);
        assertThat(run.out())
                .contains("Node n2 of the cluster ", "sequences           8")
                .containsPattern(" \\d min ago")
                .containsPattern("public\\.orders +41 +10000042\n")
                .containsPattern("public\\.few +none +none\n")
                .contains(
                        "public.few is exhausted at its MAXVALUE 500",
                        "public.ring has CYCLE",
                        "public.codes has counters; advanced: 4; moved backward by a last change that may not have been committed: 2; exhausted: 1; new counters skip 1030 values",
                        "public.set_back was moved backward by its last change",
                        "public.gone was dropped by one of the last statements",
                        "only if " + OTHERS + " cannot come back");
        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "no\n", "y\n"})
    void changesNothingUnlessTheUserConfirms(String typed) throws Exception {
        Path data = left();
        String before = Files.readString(data.resolve("node.properties"));

        RecoverRun run = RecoverRun.typed(typed, data, NUMBERS, FEW);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).endsWith("Type yes to continue: ");
        assertThat(run.err()).contains("nothing was changed");
        assertThat(Files.readString(data.resolve("node.properties"))).isEqualTo(before);
        assertThat(data.resolve("raft")).exists();
    }

    @Test
    void keepsTheOldDataWhenTheUserConfirms() throws Exception {
        Path data = left();

        assertThat(RecoverRun.typed("yes\n", data, NUMBERS, FEW).done().out())
                .contains("nextval server --id n2 --data " + data);

        try (Stream<Path> kept = Files.list(data)) {
            assertThat(kept.filter(file -> file.toString().contains("lost-cluster-")).toList())
                    .singleElement()
                    .satisfies(lost -> assertThat(lost.resolve("raft")).isDirectory())
                    .satisfies(lost -> assertThat(lost.resolve("node.properties")).exists());
        }
        assertServes(data);
        assertRefused(data, "is a single-node cluster");
    }

    /** The recovery was killed after moving the old groups away, and perhaps the new ones in. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resumesAfterBeingKilledDuringTheSwap(boolean movedIn) throws Exception {
        Path data = left();
        String identity = Files.readString(data.resolve("node.properties"));
        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();
        Path made = Files.createDirectory(data.resolve("recovered"));
        Files.move(data.resolve("node.properties"), made.resolve("node.properties"));
        Files.writeString(data.resolve("node.properties"), identity);
        if (!movedIn) {
            Files.move(data.resolve("raft"), made.resolve("raft"));
        }

        assertThat(RecoverRun.of(data, NUMBERS, FEW).done().out())
                .contains("Completed an earlier recovery that was interrupted");

        assertServes(data);
    }

    /** The recovery was killed after writing the new groups, but before swapping them in. */
    @Test
    void startsOverAfterBeingKilledBeforeTheSwap() throws Exception {
        Path data = left();
        Path other = own.resolve("other");
        copy(data, other);
        RecoverRun.of(other, "--margin", "7", "--yes").done();
        copy(other, data.resolve("recovered"));

        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();

        assertThat(data.resolve("recovered")).doesNotExist();
        assertServes(data);
    }

    @Test
    void refusesAnythingButTheDirectoryOfAStoppedClusterNode() throws Exception {
        assertRefused(own.resolve("absent"), "is not the data directory of a node");
        assertThat(own.resolve("absent")).doesNotExist();
        Path empty = Files.createDirectory(own.resolve("empty"));
        assertRefused(empty, "is not the data directory of a node");
        assertThat(empty).isEmptyDirectory();
        assertRefused(Files.writeString(own.resolve("file"), ""), "is not the data directory");

        Path single = own.resolve("single");
        try (Node node = start(single)) {
            assertThat(node.failure()).isNull();
            assertRefused(single, "is in use by another node");
        }
        assertRefused(single, "is a single-node cluster");
    }

    @Test
    void refusesADirectoryThatIsGivenTwice() throws Exception {
        Path data = left();
        RecoverRun run = RecoverRun.of(data, "--with", data + "/.", "--yes", NUMBERS, FEW);
        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains("is given twice");
    }

    /** The operator chooses the margin by this time. A restart or a copy touches the files. */
    @Test
    void takesTheTimeOfTheLastEntryFromTheLogAndNotFromItsFiles() throws Exception {
        Instant before;
        try (ThreeNodes nodes = new ThreeNodes(own)) {
            before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            run(nodes.node(2), List.of("CREATE SEQUENCE s", "SELECT advance('s', 100)"));
        }
        Instant after = Instant.now();
        Path data = own.resolve("n2");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(after.plus(Duration.ofDays(3))));
            }
        }

        String plan = RecoverRun.of(data).out();

        List<Instant> times =
                Pattern.compile("last entry written  ([0-9T:-]+Z)")
                        .matcher(plan)
                        .results()
                        .map(match -> Instant.parse(match.group(1)))
                        .toList();
        assertThat(times).as(plan).noneMatch(after::isBefore).anyMatch(t -> !t.isBefore(before));
    }

    /** A recovered directory has snapshots and no log until its first start. */
    @Test
    void doesNotKnowTheTimeOfTheLastEntryWithoutALog() throws Exception {
        Path data = left();
        RecoverRun.of(data, "--yes", NUMBERS, FEW).done();

        StringWriter plan = new StringWriter();
        try (StoppedNode node = StoppedNode.open(data)) {
            new RecoveryReport(
                            new Recovery(
                                    node,
                                    List.of(),
                                    new PositionSources(
                                            DocumentSources.NONE, null, MarginRule.exactly(1000)),
                                    new SequenceChanges()))
                    .print(new PrintWriter(plan));
        }

        assertThat(plan.toString())
                .contains("last entry written  unknown, possibly long before ")
                .contains("group 0 has a snapshot but no log")
                .doesNotContain(" ago");
    }

    @Test
    void refusesADirectoryThatLostAGroup() throws Exception {
        Path data = left();
        delete(data, "/log_");
        delete(data, "/snapshot.");
        assertRefused(data, "has lost its log");
    }

    private static void delete(Path data, String name) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(f -> f.toString().contains(name)).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void assertRefused(Path data, String why) {
        RecoverRun run = RecoverRun.of(data, "--yes");
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(3);
        assertThat(run.err()).startsWith("nextval: ").contains(why).hasLineCount(1);
        assertThat(run.out()).isEmpty();
    }
}
