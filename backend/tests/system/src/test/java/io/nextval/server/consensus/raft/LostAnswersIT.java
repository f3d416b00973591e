package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.value.Answer;
import io.nextval.timeouts.Timeouts;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Followers whose replies are lost, or delayed by a hung disk. */
@Timeout(180)
@Tag("thorough")
class LostAnswersIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final int GROUP = 0;
    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");

    /** Ratis' test hook at the start of the thread that writes the log. */
    private static final String LOG_WORKER = "SegmentedRaftLogWorker.runWorker";

    private static final String LOG_PRESERVE = "nextval.raft.logPreserve";

    /** A leader closes a connection after 3 s without a reply, and resends its entries. */
    private static final int RESENT_SECONDS = 8;

    private final UUID clusterId = UUID.randomUUID();
    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    @TempDir Path directory;

    @Test
    void aFollowerWhoseRepliesWereLostCanBecomeLeaderOfAnIdleGroup() throws Exception {
        try (PeerPort port1 = PeerPort.bind(ANY);
                PeerPort port2 = PeerPort.bind(ANY);
                PeerPort port3 = PeerPort.bind(ANY);
                PeerRelay relay = new PeerRelay(port3.address())) {
            Map<String, HostPort> peers = peers(port1.address(), port2.address(), relay.address());
            try (RaftNode n1 = start("n1", port1, peers);
                    RaftNode n2 = start("n2", port2, peers);
                    RaftNode n3 = start("n3", port3, peers)) {
                List<RaftNode> all = List.of(n1, n2, n3);
                handLeadTo("n1", n1, all);
                await("both followers have acknowledged all entries")
                        .atMost(LIMIT)
                        .until(() -> allAnswered(n1));

                relay.loseAnswers(true);
                long last = write(n1);
                await("n3 has entry " + last + " committed, and its answer was lost")
                        .atMost(LIMIT)
                        .until(() -> relay.lostCommitted() >= last);
                relay.loseAnswers(false);

                handLeadTo("n3", n3, all);
            }
        }
        assertThat(fatal).isEmpty();
    }

    /** The leader resends unacknowledged entries, which the follower has only in memory. */
    @Test
    @SuppressWarnings("try") // the test closes n3 early
    void doesNotCommitAnEntryThatOnlyOneOfThreeVotersHasFsynced() throws Exception {
        CountDownLatch diskWorks = new CountDownLatch(1);
        CodeInjectionForTesting.put(
                LOG_WORKER,
                (node, peer, queue) ->
                        "n2".equals(String.valueOf(node)) && awaitUninterruptibly(diskWorks));
        try (PeerPort port1 = PeerPort.bind(ANY);
                PeerPort port2 = PeerPort.bind(ANY);
                PeerPort port3 = PeerPort.bind(ANY)) {
            Map<String, HostPort> peers = peers(port1.address(), port2.address(), port3.address());
            try (RaftNode n1 = start("n1", port1, peers);
                    RaftNode n3 = start("n3", port3, peers)) {
                handLeadTo("n1", n1, List.of(n1, n3));
                try (RaftNode n2 = start("n2", port2, peers)) {
                    await("n2 has the log in memory")
                            .atMost(LIMIT)
                            .until(() -> lastIndex(division(n2)) >= lastIndex(division(n1)));
                    n3.close();

                    CompletableFuture<Answer> answer =
                            replica(n1).submit(new RegisterClientCommand(0, UUID.randomUUID()));
                    // Once n2 finds its disk overdue, n1 has no quorum and steps down.
                    assertThatThrownBy(() -> answer.get(RESENT_SECONDS, TimeUnit.SECONDS))
                            .isInstanceOfAny(TimeoutException.class, ExecutionException.class);

                    diskWorks.countDown();
                    handLeadTo("n1", n1, List.of(n1, n2));
                    write(n1);
                } finally {
                    diskWorks.countDown();
                }
            }
        } finally {
            CodeInjectionForTesting.remove(LOG_WORKER);
        }
        assertThat(fatal).isEmpty();
    }

    @Test
    void aFollowerCatchesUpAfterItsLastSnapshotReplyWasLost() throws Exception {
        System.setProperty(LOG_PRESERVE, "1");
        try (PeerPort port1 = PeerPort.bind(ANY);
                PeerPort port2 = PeerPort.bind(ANY);
                PeerPort port3 = PeerPort.bind(ANY);
                PeerRelay relay = new PeerRelay(port3.address())) {
            Map<String, HostPort> peers = peers(port1.address(), port2.address(), relay.address());
            try (RaftNode n1 = start("n1", port1, peers);
                    RaftNode n2 = start("n2", port2, peers)) {
                List<RaftNode> both = List.of(n1, n2);
                handLeadTo("n1", n1, both);
                handLeadTo("n2", n2, both); // each term starts a log segment
                handLeadTo("n1", n1, both);
                await("n1 has purged its first entries")
                        .atMost(LIMIT)
                        .until(
                                () -> {
                                    write(n1);
                                    n1.snapshot(replica(n1), SnapshotRequest.ALWAYS);
                                    return division(n1).getRaftLog().getStartIndex() > 1;
                                });

                relay.loseNextSnapshotAnswer();
                try (RaftNode n3 = start("n3", port3, peers)) {
                    await("n3 has acknowledged the snapshot and all later entries")
                            .atMost(LIMIT)
                            .until(() -> relay.lostSnapshotAnswer() && allAnswered(n1));
                    assertThat(lastIndex(division(n3))).isEqualTo(lastIndex(division(n1)));
                }
            }
        } finally {
            System.clearProperty(LOG_PRESERVE);
        }
        assertThat(fatal).isEmpty();
    }

    private static boolean awaitUninterruptibly(CountDownLatch latch) {
        boolean interrupted = false;
        while (true) {
            try {
                latch.await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private static Map<String, HostPort> peers(HostPort n1, HostPort n2, HostPort n3) {
        return Map.of("n1", n1, "n2", n2, "n3", n3);
    }

    private RaftNode start(String id, PeerPort port, Map<String, HostPort> peers)
            throws IOException {
        RaftNode node =
                new RaftNode(
                        id,
                        clusterId,
                        1,
                        directory.resolve(id),
                        port,
                        peers,
                        ServerTls.OFF,
                        fatal::add);
        node.create(replica(node));
        return node;
    }

    /** Repeats the transfer until the target leads, as leader balancing does. */
    private static void handLeadTo(String id, RaftNode target, List<RaftNode> all) {
        await(id + " leads")
                .atMost(LIMIT)
                .until(
                        () -> {
                            for (RaftNode node : all) {
                                if (node != target && replica(node).leading()) {
                                    node.transfer(replica(node), id);
                                }
                            }
                            return replica(target).leading();
                        });
    }

    /** Writes one entry and returns the index of the last one in the leader's log. */
    private static long write(RaftNode leader) throws Exception {
        Answer answer =
                replica(leader)
                        .submit(new RegisterClientCommand(0, UUID.randomUUID()))
                        .get(Timeouts.seconds(20), TimeUnit.SECONDS);
        assertThat(answer).isInstanceOf(Answer.Registered.class);
        return lastIndex(division(leader));
    }

    /** Otherwise the next entry would not even be sent while answers are lost. */
    private static boolean allAnswered(RaftNode leader) {
        RaftServer.Division division = division(leader);
        long last = lastIndex(division);
        long[] answered = division.getInfo().getFollowerMatchIndices();
        return answered.length == 2 && Arrays.stream(answered).allMatch(index -> index >= last);
    }

    private static long lastIndex(RaftServer.Division division) {
        return division.getRaftLog().getNextIndex() - 1;
    }

    private static RaftServer.Division division(RaftNode node) {
        return Objects.requireNonNull(replica(node).division());
    }

    private static GroupReplica replica(RaftNode node) {
        return Objects.requireNonNull(node.replica(GROUP));
    }
}
