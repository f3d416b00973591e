package io.nextval.server.cluster.simulation;

import io.nextval.server.cluster.health.Observation;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.raft.GroupLog;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One node's replica of a {@link SimulatedGroup}. It survives a restart of the node. */
final class SimulatedReplica implements GroupLog {
    private final SimulatedCluster cluster;
    private final SimulatedNode node;
    private final SimulatedGroup group;

    /** Whether the node believes that it leads. */
    boolean leading;

    private GroupPeers peers;
    private int applied;
    private long term;
    private String leader = "";
    private long heardNanos;

    /** A state machine of its own, which is needed only while the replica lags. */
    private @Nullable GroupState lagging;

    private int laggingApplied;

    SimulatedReplica(
            SimulatedCluster cluster,
            SimulatedNode node,
            SimulatedGroup group,
            List<String> firstVoters) {
        this.cluster = cluster;
        this.node = node;
        this.group = group;
        this.peers =
                firstVoters.contains(node.peer)
                        ? new GroupPeers(firstVoters.stream().sorted().toList(), List.of(), true)
                        : new GroupPeers(List.of(), List.of(node.peer), false);
    }

    /** A message of the leader. A node that lags hears it, but applies nothing. */
    void receive(String from, boolean applies) {
        leading &= from.equals(node.id);
        leader = from;
        heardNanos = cluster.time.nanos();
        if (applies) {
            term = group.term;
            applied = group.log.size();
            peers = group.peers;
        }
    }

    /** A leader counts a follower for a second after its last answer. */
    private boolean answered(SimulatedNode asking) {
        return leader.equals(asking.id) && cluster.time.nanos() - heardNanos < VirtualTime.SECONDS;
    }

    void lead() {
        receive(node.id, true);
        leading = true;
    }

    /** A leader learns a moment later that it was replaced, or after its pause. */
    void deposed() {
        long ended = term;
        node.after(cluster.random.nextLong(VirtualTime.SECONDS), () -> leading &= term != ended);
    }

    void restarted() {
        leading = false;
        leader = "";
        term = 0;
    }

    Observation.Replica observe() {
        boolean leads = leading && group.leader == node;
        Set<String> following = Set.of();
        GroupPeers known = leads ? group.latestPeers() : peers;
        if (leads) {
            following = new HashSet<>();
            for (SimulatedNode other : cluster.nodes) {
                if (other != node
                        && known.has(other.peer)
                        && !other.lags
                        && other.has(group.number)
                        && other.replica(group.number).answered(node)) {
                    following.add(other.id);
                }
            }
        }
        boolean heard = cluster.time.nanos() - heardNanos < Timing.PATIENCE;
        return new Observation.Replica(
                known,
                heard ? leader : "",
                leading,
                term,
                term > 0 && (leading || !node.lags),
                following,
                new Observation.Counts(
                        group.commands, slot -> cluster.demand.counted(group.number, slot)),
                state());
    }

    @Override
    public boolean leading() {
        return leading;
    }

    @Override
    public GroupState state() {
        if (applied == group.log.size()) {
            return group.state;
        } else if (lagging == null) {
            lagging = GroupState.empty(group.number);
        }
        for (; laggingApplied < applied; laggingApplied++) {
            Batch batch = group.log.get(laggingApplied).batch();
            if (batch != null) {
                lagging.apply(batch);
            }
        }
        return lagging;
    }

    @Override
    public CompletableFuture<Answer> submit(Command command) {
        return group.submit(node, command).copy();
    }

    /** Simulated replicas share one state, so their exports cannot differ. */
    @Override
    public <T> CompletableFuture<T> readForExport(Function<GroupState, T> reader) {
        return read(reader);
    }

    /** A read waits for an election. */
    @Override
    public <T> CompletableFuture<T> read(Function<GroupState, T> reader) {
        long end = cluster.time.nanos() + Timing.ANSWER;
        CompletableFuture<T> result = new CompletableFuture<>();
        read(reader, end, result);
        return result;
    }

    private <T> void read(
            Function<GroupState, T> reader, long endNanos, CompletableFuture<T> result) {
        var unused =
                readOnce(reader)
                        .whenComplete(
                                (value, failure) -> {
                                    if (failure == null) {
                                        result.complete(value);
                                    } else if (cluster.time.nanos() < endNanos) {
                                        node.after(
                                                Timing.TICK, () -> read(reader, endNanos, result));
                                    } else {
                                        result.completeExceptionally(failure);
                                    }
                                });
    }

    private <T> CompletableFuture<T> readOnce(Function<GroupState, T> reader) {
        return group.submit(node, null)
                .thenApply(
                        barrier -> {
                            SimulatedNode current = group.leader;
                            if (current == null
                                    || (current != node
                                            && (node.lags
                                                    || !group.peers.has(node.peer)
                                                    || !group.accepts(current, node)))) {
                                throw group.unavailable();
                            }
                            receive(current.id, true);
                            return reader.apply(state());
                        });
    }
}
