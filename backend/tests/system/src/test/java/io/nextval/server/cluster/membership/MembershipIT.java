package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.bootstrap.NodeRegistration;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.KnownNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sequences continue while nodes join and leave the cluster. */
@Timeout(240)
@Tag("thorough")
class MembershipIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int ORDERS = 1;

    @TempDir Path directory;
    private long last;

    @Test
    void growsFromOneNodeToThreeReplacesEachDiskAndShrinksToOne() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);

            cluster.start("n2");
            cluster.awaitMembers(ORDERS, List.of("n1"), List.of("n2"));
            draw(cluster);
            cluster.start("n3");
            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3"), List.of());
            cluster.awaitMembers(0, List.of("n1", "n2", "n3"), List.of());
            draw(cluster);

            for (String id : List.of("n1", "n2", "n3")) {
                cluster.stop(id);
                cluster.loseDirectory(id);
                cluster.remove(id);
                draw(cluster);
                cluster.start(id);
                cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3"), List.of());
                cluster.awaitMembers(0, List.of("n1", "n2", "n3"), List.of());
                draw(cluster);
            }

            for (String id : List.of("n1", "n3")) {
                cluster.remove(id);
                await(id + " ends by itself")
                        .atMost(LIMIT)
                        .untilAsserted(
                                () ->
                                        assertThat(cluster.node(id).ends())
                                                .extracting(StartupException::exitCode)
                                                .containsOnly(StartupException.EXIT_OK));
                cluster.stop(id);
                draw(cluster);
            }
            cluster.awaitMembers(ORDERS, List.of("n2"), List.of());
        }
    }

    /** Not even when the learner has the voter's whole log. */
    @Test
    void aLearnerDoesNotTakeOverFromTheOnlyVoter() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            ClusterView learner = cluster.start("n2");
            cluster.awaitMembers(0, List.of("n1"), List.of("n2"));
            cluster.awaitMembers(ORDERS, List.of("n1"), List.of("n2"));
            cluster.stop("n1");

            assertThat(learner.replicas().get(ORDERS).read(GroupState::sequenceInfos))
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(GroupUnavailableException.class);

            cluster.start("n1");
            draw(cluster);
        }
    }

    @Test
    void aClusterThatGrowsToFiveNodesHasFiveVotersUnlessReplicasIsThree() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            for (String id : List.of("n2", "n3", "n4", "n5")) {
                cluster.start(id);
            }

            cluster.awaitMembers(0, List.of("n1", "n2", "n3", "n4", "n5"), List.of());
            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3", "n4", "n5"), List.of());
            draw(cluster);
            Command.Ticketed three =
                    new SetReplicasCommand(cluster.ticket(0), Replicas.explicit(3));
            assertThat(cluster.ask(0, three)).isInstanceOf(Answer.Done.class);
            cluster.awaitMembers(ORDERS, List.of("n2", "n3", "n4"), List.of("n1", "n5"));
            draw(cluster);
            Command.Ticketed five = new SetReplicasCommand(cluster.ticket(0), 5);
            assertThat(cluster.ask(0, five)).isInstanceOf(Answer.Done.class);
            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3", "n4", "n5"), List.of());
            draw(cluster);
            await("the catalog knows all zones")
                    .atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(cluster.known())
                                            .extracting(KnownNode::zone)
                                            .containsExactly(
                                                    "zone-n1", "zone-n2", "zone-n3", "zone-n4",
                                                    "zone-n5"));
        }
    }

    @Test
    void aRemovalIsAppliedOnceAlthoughTheCatalogLeaderStops() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            cluster.start("n2");
            cluster.start("n3");
            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3"), List.of());
            cluster.awaitMembers(0, List.of("n1", "n2", "n3"), List.of());
            String leader = cluster.leader(0).nodeId();
            String leaving = leader.equals("n3") ? "n2" : "n3";

            cluster.beginToRemove(leaving);
            cluster.stop(leader);
            cluster.start(leader);

            cluster.awaitForgotten(leaving);
            assertThat(cluster.known()).hasSize(2).noneMatch(KnownNode::leaving);
            draw(cluster);
        }
    }

    @Test
    void nodesJoinANodeWhoseAddressHasChanged() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            cluster.stop("n1");
            cluster.move("n1");
            cluster.start("n1");

            cluster.start("n2");
            cluster.start("n3");

            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3"), List.of());
            cluster.awaitMembers(0, List.of("n1", "n2", "n3"), List.of());
            draw(cluster);
        }
    }

    @Test
    void aNodeWithADuplicateIdIsRefusedAndLeavesNoState() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            cluster.start("n2");
            cluster.awaitMembers(ORDERS, List.of("n1"), List.of("n2"));
            cluster.stop("n2");
            cluster.loseDirectory("n2");

            assertThatThrownBy(() -> cluster.start("n2"))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("the cluster refused to admit this node")
                    .hasMessageContaining("ALTER CLUSTER REMOVE NODE n2");

            cluster.remove("n2");
            cluster.start("n2");
            cluster.awaitMembers(ORDERS, List.of("n1"), List.of("n2"));
            draw(cluster);
        }
    }

    @Test
    void aRemovedNodeThatComesBackWithItsOldDirectoryEnds() {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            create(cluster);
            cluster.start("n2");
            cluster.start("n3");
            cluster.awaitMembers(ORDERS, List.of("n1", "n2", "n3"), List.of());
            cluster.awaitMembers(0, List.of("n1", "n2", "n3"), List.of());
            cluster.stop("n3");
            cluster.remove("n3");

            assertThat(cluster.startInVain("n3")).contains("removed from the cluster");
            cluster.awaitMembers(ORDERS, List.of("n1", "n2"), List.of());
            draw(cluster);
        }
    }

    /**
     * A node that has just joined or moved may register after its removal. Several of its tasks
     * then race to stop it, so this runs only the registration.
     */
    @Test
    void aNodeThatRegistersAfterItsRemovalEndsWithoutAnError() throws IOException {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            cluster.start("n2");
            cluster.awaitMembers(0, List.of("n1"), List.of("n2"));
            cluster.stop("n2");
            cluster.remove("n2");

            StartupException end = registerAtANewAddress(directory.resolve("n2"));

            assertThat(end).hasMessageContaining("was removed from the cluster");
            assertThat(end.exitCode()).isEqualTo(StartupException.EXIT_OK);
        }
    }

    private static StartupException registerAtANewAddress(Path data) throws IOException {
        List<StartupException> ends = new CopyOnWriteArrayList<>();
        try (DataDirectory opened = DataDirectory.open(data);
                PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"))) {
            NodeIdentity node = Objects.requireNonNull(opened.identity());
            NodeRecord moved =
                    new NodeRecord(
                            node.id(),
                            node.incarnation(),
                            port.address().toString(),
                            "127.0.0.1",
                            1,
                            "");
            try (RaftNode raft =
                    new RaftNode(
                            node.peerId(),
                            node.clusterId(),
                            node.groups(),
                            node.firstVoters(),
                            opened.raft(),
                            port,
                            node.peers(),
                            ServerTls.OFF,
                            ends::add)) {
                NodeRegistration registration = new NodeRegistration(raft, moved, "", ends::add);
                await("the catalog rejects the node")
                        .atMost(LIMIT)
                        .until(
                                () -> {
                                    registration.tick();
                                    return !ends.isEmpty();
                                });
            }
        }
        return ends.get(0);
    }

    /**
     * Fixes the number of groups, so that the sequence stays in its group however long a test
     * takes.
     */
    private void create(GrowingCluster cluster) {
        assertThat(cluster.ask(0, new SetGroupsCommand(cluster.ticket(0), 1, true)))
                .isInstanceOf(Answer.Done.class);
        Answer created =
                cluster.ask(
                        ORDERS,
                        new CreateSequenceCommand(
                                cluster.ticket(ORDERS),
                                "public",
                                "orders",
                                Requests.bounded(1, 1, 1, 1_000_000, false),
                                false,
                                0));
        assertThat(created).isInstanceOf(Answer.Done.class);
        draw(cluster);
    }

    /** The values must be consecutive, whichever node leads. */
    private void draw(GrowingCluster cluster) {
        for (int i = 0; i < 20; i++) {
            Answer answer =
                    cluster.ask(
                            ORDERS,
                            new NextByNameCommand(
                                    cluster.ticket(ORDERS), "public", "orders", 1, true));
            assertThat(answer).isInstanceOf(Answer.Granted.class);
            assertThat(((Answer.Granted) answer).first()).isEqualTo(++last);
        }
    }
}
