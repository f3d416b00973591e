package io.nextval.server.soak.schedules;

import io.nextval.server.cluster.membership.Layout;
import io.nextval.server.consensus.raft.ReplicaLogs;
import io.nextval.server.consensus.raft.SnapshotRequest;
import io.nextval.server.soak.schedules.LocalNode.Running;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.wire.MessageKind;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Performs the operations of a schedule. It does not wait for their outcome, and does nothing if a
 * fault has left no leader. Used by the schedule's thread.
 */
final class Operator {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A paused or stopping node takes no snapshot. */
    private static final Duration SNAPSHOT_LIMIT = Duration.ofMillis(300);

    private final LocalCluster cluster;
    private final Random random;

    private Runnable reconnect = () -> {};

    Operator(LocalCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /**
     * Prepares an operation.
     *
     * @return its last step, which causes the messages that the first point waits for
     */
    Runnable prepare(Plan plan) {
        return switch (plan.operation()) {
            case ISOLATION -> () -> isolateLeader(plan.tail());
            case GROWTH ->
                    () -> {
                        join();
                        join();
                    };
            case ELECTION, OLD_DIRECTORY -> this::restartLeader;
            case TRANSFER -> this::transfer;
            case JOIN -> this::join;
            case REMOVAL -> this::remove;
            case SET_REPLICAS -> this::setReplicas;
            case VOTER_REPLACEMENT -> this::loseVoter;
            case SNAPSHOT_INSTALLATION -> leaveBehind();
        };
    }

    /** Causes a message that the previous fault has not caused. */
    void provoke(MessageKind message) {
        boolean full = cluster.layout().nodes().size() == cluster.ids().size();
        Runnable operation =
                switch (message) {
                    case VOTE_REQUEST, VOTE, FIRST_ENTRY_OF_TERM, LEADERSHIP_TRANSFER ->
                            this::transfer;
                    case LEARNER_ENTRY, VOTER_ENTRY -> full ? this::remove : this::join;
                    case SNAPSHOT_CHUNK -> leaveBehind();
                    case TERM_CHECK, TERM_CONFIRMATION -> () -> {}; // the callers cause them
                };
        operation.run();
    }

    /**
     * Gives each node that believes it leads entries that no caller waits for. A paused node takes
     * them only after the repair, so the caller must not wait for it.
     */
    void writeTail(int entries) {
        for (Running leader : cluster.leaders()) {
            CompletableFuture<Void> done =
                    CompletableFuture.runAsync(
                            () -> {
                                for (int i = 0; i < entries; i++) {
                                    ReplicaLogs.append(leader.replica());
                                }
                            },
                            task -> new Thread(task, "tail").start());
            Patience.within(SNAPSHOT_LIMIT, done::isDone);
        }
    }

    /** Most nodes take a snapshot at whatever they have applied, and purge their logs up to it. */
    void compact() {
        compact(cluster.running().stream().filter(node -> random.nextInt(4) > 0).toList());
    }

    private static void compact(List<Running> nodes) {
        List<Future<Boolean>> compactions =
                nodes.stream().map(node -> Patience.inBackground(() -> compact(node))).toList();
        Patience.within(SNAPSHOT_LIMIT, () -> compactions.stream().allMatch(Future::isDone));
    }

    private static boolean compact(Running node) {
        long committed = node.replica().committed();
        node.raft().snapshot(node.replica(), SnapshotRequest.ALWAYS);
        boolean saved =
                Patience.within(
                        SNAPSHOT_LIMIT.dividedBy(2),
                        () -> ReplicaLogs.hasSnapshot(node.replica(), committed));
        ReplicaLogs.purge(node.replica());
        return saved;
    }

    /** Ends what the operation itself has cut. */
    void repair() {
        reconnect.run();
        reconnect = () -> {};
    }

    private void isolateLeader(int tail) {
        cluster.leader()
                .ifPresent(
                        leader -> {
                            reconnect = cluster.cut((a, b) -> a.equals(leader.id()), true);
                            writeTail(tail);
                        });
    }

    private void restartLeader() {
        cluster.leader()
                .ifPresent(
                        leader -> {
                            cluster.node(leader.id()).stop();
                            cluster.node(leader.id()).start();
                        });
    }

    private void transfer() {
        cluster.leader()
                .ifPresent(
                        leader ->
                                otherVoter(leader)
                                        .ifPresent(
                                                successor -> {
                                                    var unused =
                                                            Patience.inBackground(
                                                                    () ->
                                                                            leader.raft()
                                                                                    .transfer(
                                                                                            leader
                                                                                                    .replica(),
                                                                                            successor));
                                                }));
    }

    private Optional<String> otherVoter(Running leader) {
        List<String> others =
                leader.replica().members().stream()
                        .filter(
                                id ->
                                        !id.equals(leader.id())
                                                && cluster.node(id).running().isPresent())
                        .toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(Plan.pick(others, random));
    }

    private void join() {
        Layout now = cluster.layout();
        List<String> nodes = new ArrayList<>(now.nodes());
        cluster.ids().stream().filter(id -> !nodes.contains(id)).findFirst().ifPresent(nodes::add);
        cluster.aimAt(new Layout(nodes, now.replicas(), now.dead()));
    }

    private void remove() {
        Layout now = cluster.layout();
        List<String> nodes = new ArrayList<>(now.nodes());
        nodes.remove(Plan.pick(now.wanted(), random));
        cluster.aimAt(new Layout(nodes, now.replicas(), now.dead()));
    }

    private void setReplicas() {
        Layout now = cluster.layout();
        cluster.aimAt(new Layout(now.nodes(), now.replicas() == 3 ? 5 : 3, now.dead()));
    }

    private void loseVoter() {
        Layout now = cluster.layout();
        cluster.leader()
                .flatMap(this::otherVoter)
                .ifPresent(
                        voter -> {
                            cluster.node(voter).stop();
                            cluster.aimAt(new Layout(now.nodes(), now.replicas(), Set.of(voter)));
                        });
    }

    /**
     * Stops a voter until the leader has purged entries that it lacks. Only whole segments are
     * purged, and a new term begins one. Sometimes the voters change meanwhile.
     */
    private Runnable leaveBehind() {
        String behind = cluster.leader().flatMap(this::otherVoter).orElse(null);
        if (behind == null) {
            return () -> {};
        }
        cluster.node(behind).stop();
        long committed = cluster.leader().map(leader -> leader.replica().committed()).orElse(0L);
        writeTail(3); // the group may be idle
        Patience.within(
                LIMIT,
                () ->
                        cluster.leader()
                                .filter(leader -> leader.replica().committed() > committed + 2)
                                .isPresent());
        if (random.nextBoolean()) {
            join();
        }
        long term = cluster.leader().map(leader -> leader.replica().term()).orElse(0L);
        Patience.within(
                LIMIT,
                () -> {
                    cluster.leader()
                            .ifPresent(
                                    leader ->
                                            otherVoter(leader)
                                                    .ifPresent(
                                                            successor ->
                                                                    leader.raft()
                                                                            .transfer(
                                                                                    leader
                                                                                            .replica(),
                                                                                    successor)));
                    return cluster.running().stream()
                            .anyMatch(node -> node.replica().term() > term);
                });
        Patience.within(LIMIT, () -> cluster.leader().isPresent());
        compact(cluster.running());
        return cluster.node(behind)::start;
    }
}
