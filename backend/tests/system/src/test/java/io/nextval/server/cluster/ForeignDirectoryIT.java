package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/** Starts a node with a member's id and address, but with another data directory. */
@Timeout(240)
@Tag("thorough")
class ForeignDirectoryIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir Path directory;

    @Test
    void anEmptyDirectoryIsNotMistakenForAVotersDirectory() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            create(cluster);
            draw(cluster, 1, 20);
            cluster.stop(cluster.node("n3"));

            assertThatThrownBy(() -> cluster.start("n3", directory.resolve("empty")))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("knows node n3 as a member that had a Raft log")
                    .hasMessageContaining("ALTER CLUSTER REMOVE NODE n3");
            draw(cluster, 21, 40);
        }
    }

    /** The old directory has the longer log and the higher terms. */
    @Test
    void aDirectoryOfAnEarlierClusterAtTheSameAddressesHasNoPartInTheLaterOne() {
        Map<String, HostPort> places = InProcessCluster.places();
        Path earlier = directory.resolve("earlier");
        try (InProcessCluster cluster = new InProcessCluster(earlier, places)) {
            create(cluster);
            draw(cluster, 1, 100);
        }
        try (InProcessCluster cluster = new InProcessCluster(directory.resolve("later"), places)) {
            create(cluster);
            draw(cluster, 1, 20);
            cluster.stop(cluster.node("n1"));

            assertIsLedByNobody(() -> cluster.start("n1", earlier.resolve("n1")));
            draw(cluster, 21, 40);
        }
    }

    /** Nodes contact their peers' last known addresses, which another cluster may use now. */
    @Test
    void aMovedClusterIgnoresAnotherClusterAtItsOldAddresses() {
        Map<String, HostPort> places = InProcessCluster.places();
        Path moved = directory.resolve("moved");
        try (InProcessCluster cluster = new InProcessCluster(moved, places)) {
            create(cluster);
            draw(cluster, 1, 20);
        }
        try (InProcessCluster later = new InProcessCluster(directory.resolve("later"), places)) {
            create(later);
            draw(later, 1, 100);

            try (InProcessCluster cluster =
                    new InProcessCluster(moved, InProcessCluster.places())) {
                draw(cluster, 21, 40);
            }
            draw(later, 101, 120);
        }
    }

    /** The node must stop, or keep waiting for the peers of its own cluster. */
    private static void assertIsLedByNobody(Supplier<ClusterView> start) {
        ClusterView node;
        try {
            node = start.get();
        } catch (StartupException e) {
            assertThat(e.exitCode()).isEqualTo(StartupException.EXIT_DATA);
            return;
        }
        for (GroupReplica replica : node.replicas()) {
            assertThat(replica.read(GroupState::knownNodes))
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(GroupUnavailableException.class);
        }
    }

    private static void create(InProcessCluster cluster) {
        int group = cluster.groupOf("public", "orders");
        Answer created =
                cluster.ask(
                        group,
                        new CreateSequenceCommand(
                                cluster.ticket(group),
                                "public",
                                "orders",
                                Requests.bounded(1, 1, 1, 1_000_000, false),
                                false,
                                0));
        assertThat(created).isInstanceOf(Answer.Done.class);
    }

    /** Asserts the next values of the sequence. */
    private static void draw(InProcessCluster cluster, long first, long last) {
        int group = cluster.groupOf("public", "orders");
        for (long number = first; number <= last; number++) {
            Answer answer =
                    cluster.ask(
                            group,
                            new NextByNameCommand(
                                    cluster.ticket(group), "public", "orders", 1, true));
            assertThat(answer).isInstanceOf(Answer.Granted.class);
            assertThat(((Answer.Granted) answer).first()).isEqualTo(number);
        }
    }
}
