package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.server.node.Node;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code nextval recover} after a group was added, slots have moved and sequences were renamed. */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
final class RecoverAddedGroupIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int SEQUENCES = 16;

    @TempDir private Path directory = Path.of("");

    @Test
    void takesTheGroupThatOneSurvivorLacksFromAnother() throws Exception {
        Path n1 = directory.resolve("n1");
        Path n2 = directory.resolve("n2");
        List<Path> firstGroups;
        try (ThreeNodes nodes = new ThreeNodes(directory)) {
            firstGroups = groups(n2);
            String url = nodes.url(1);
            for (int i = 0; i < SEQUENCES; i++) {
                Sql.execute(url, "CREATE SEQUENCE s" + i);
                Sql.execute(url, "SELECT number_for('s" + i + "', 'first')");
            }
            Sql.execute(url, "ALTER CLUSTER SET GROUPS 4");
            await().atMost(LIMIT).until(() -> slotsOfGroup4(nodes.node(1)) > 0);
            // These take turns with the remaining moves.
            for (int i = 0; i < SEQUENCES; i++) {
                Sql.execute(url, "ALTER SEQUENCE s" + i + " RENAME TO t" + i);
            }
            await().atMost(LIMIT).until(() -> slotsOfGroup4(nodes.node(1)) == 1_024);
        }
        List<Path> added =
                groups(n2).stream().filter(group -> !firstGroups.contains(group)).toList();
        assertThat(added).hasSize(1);
        Files.move(added.get(0), directory.resolve("never-created"));
        uncountLastGroup(n2);
        uncountLastGroup(n1); // it has the group, but its creation has not finished

        RecoverRun.of(n1, "--retire", "--yes").done();
        RecoverRun run =
                RecoverRun.of(n2, "--with", n1.toString(), "--yes", "--margin=*=1000").done();

        assertThat(run.out())
                .containsPattern("group 4 +from the log of node n1")
                .doesNotContain("dropped");
        try (Node node = Node.start(new NodeConfig("n2", n2, ANY, null, ANY, ANY, Map.of()))) {
            assertThat(node.awaitReady(LIMIT)).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress();
            assertThat(slotsOfGroup4(node)).isEqualTo(1_024);
            assertThat(Sql.rows(url, "SELECT name FROM nextval.sequences")).hasSize(SEQUENCES);
            for (int i = 0; i < SEQUENCES; i++) {
                Sql.execute(url, "ALTER SEQUENCE t" + i + " RENAME TO u" + i);
                assertThat(Sql.rows(url, "SELECT number_for('u" + i + "', 'first')"))
                        .containsExactly("1");
                assertThat(Sql.next(url, "u" + i)).isEqualTo(1_002);
            }
        }
    }

    private static int slotsOfGroup4(Node node) throws SQLException {
        String url = "jdbc:nextval://" + node.clientAddress();
        return Sql.rows(url, "SELECT slots FROM nextval.groups WHERE group_id = 4").stream()
                .mapToInt(Integer::parseInt)
                .sum();
    }

    private static List<Path> groups(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("raft"))) {
            return files.filter(Files::isDirectory).toList();
        }
    }

    private static void uncountLastGroup(Path data) throws IOException {
        Path identity = data.resolve("node.properties");
        assertThat(Files.readString(identity)).contains("groups=5");
        Files.writeString(identity, Files.readString(identity).replace("groups=5", "groups=4"));
    }
}
