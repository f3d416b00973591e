package io.nextval.server.cluster.simulation;

import static io.nextval.server.cluster.simulation.VirtualTime.MILLIS;
import static io.nextval.server.cluster.simulation.VirtualTime.SECONDS;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A model of one Raft group, as far as the code above Raft can tell. It has one committed log and
 * at most one leader that can commit. It does not model votes or the repair of logs, whose tests
 * run Ratis.
 *
 * <p>The code above sees followers that lag, leaders that are replaced and do not know it yet, and
 * requests that fail although their entry is committed by the next leader.
 */
final class SimulatedGroup {
    private static final long ROUND_TRIP = 5 * MILLIS;
    private static final long SLOW_FSYNC = 500 * MILLIS;
    private static final long ELECTION = 2 * SECONDS;
    private static final long WALL_MILLIS = 1_780_000_000_000L;

    /** A committed entry: a command or none, and the configuration from then on. */
    record Entry(@Nullable Batch batch, GroupPeers peers) {}

    /** An entry in the leader's log that is not committed yet. */
    private record Pending(
            @Nullable Command command,
            @Nullable GroupPeers peers,
            long notBeforeNanos,
            CompletableFuture<Answer> answer) {}

    final int number;
    final List<Entry> log = new ArrayList<>();

    /** The state after all committed entries. */
    final GroupState state;

    GroupPeers peers;
    @Nullable SimulatedNode leader;
    long term;

    /** The mean load, which is counted but not written to the log. */
    double commandsPerSecond;

    long commands;

    /** A fault: changes of the configuration hang for this long, and then fail. */
    long changesHangNanos;

    private final SimulatedCluster cluster;
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();

    /** When the leader last had a quorum and a disk; without a leader, when the election ends. */
    private long deadlineNanos;

    private boolean transferring;

    SimulatedGroup(SimulatedCluster cluster, int number, List<String> voters) {
        this.cluster = cluster;
        this.number = number;
        this.state = GroupState.empty(number);
        this.peers = new GroupPeers(voters.stream().sorted().toList(), List.of(), true);
    }

    /** The configuration in the leader's log, which counts before it is committed. */
    GroupPeers latestPeers() {
        GroupPeers latest = peers;
        for (Pending entry : pending) {
            latest = entry.peers() == null ? latest : entry.peers();
        }
        return latest;
    }

    /** Whether a node stores the entries that another one sends. */
    boolean accepts(SimulatedNode from, SimulatedNode to) {
        return from.runs()
                && to.runs()
                && !to.diskHangs
                && to.has(number)
                && cluster.connects(from, to);
    }

    boolean hasQuorum(SimulatedNode node, GroupPeers configuration) {
        int reached = 0;
        for (String voter : configuration.voters()) {
            reached += accepts(node, cluster.node(voter)) ? 1 : 0;
        }
        return accepts(node, node) && 2 * reached > configuration.voters().size();
    }

    /** Elections, step-downs, heartbeats and replication. */
    void tick(long stepNanos) {
        long now = cluster.time.nanos();
        commands += Math.round(commandsPerSecond * cluster.random.nextDouble(2) * stepNanos / 1e9);
        if (leader == null && now >= deadlineNanos) {
            List<SimulatedNode> electable =
                    peers.voters().stream()
                            .map(cluster::node)
                            .filter(node -> hasQuorum(node, peers))
                            .toList();
            if (!electable.isEmpty()) {
                lead(cluster.any(electable));
            }
        } else if (leader != null && hasQuorum(leader, latestPeers())) {
            deadlineNanos = now;
            commit();
        } else if (leader != null && (now - deadlineNanos >= ELECTION || !leader.isUp())) {
            depose();
        }
        replicate(false);
    }

    /** Makes a node the leader, as an election or a transfer does. */
    void lead(SimulatedNode node) {
        if (leader != null) {
            depose();
        }
        leader = node;
        term++;
        deadlineNanos = cluster.time.nanos();
        cluster.note("group " + number + " is led by " + node.id);
        if (!latestPeers().voters().contains(node.peer) || !hasQuorum(node, latestPeers())) {
            pending.clear(); // With that configuration in its log, it would not have won.
        }
        while (!pending.isEmpty()) {
            append(pending.remove());
        }
        node.replica(number).lead();
        replicate(false);
    }

    /** Fails all requests in flight. Some of their entries survive for the next leader. */
    private void depose() {
        requireNonNull(leader).replica(number).deposed();
        leader = null;
        deadlineNanos = cluster.time.nanos() + cluster.random.nextLong(SECONDS);
        List<Pending> lost = List.copyOf(pending);
        for (int dropped = cluster.random.nextInt(lost.size() + 1); dropped > 0; dropped--) {
            pending.removeLast();
        }
        lost.forEach(entry -> entry.answer().completeExceptionally(unavailable()));
    }

    GroupUnavailableException unavailable() {
        return new GroupUnavailableException(number, "has no reachable leader");
    }

    /**
     * Proposes a command, or a barrier for null.
     *
     * @param from null for a client, which reaches every node
     */
    CompletableFuture<Answer> submit(@Nullable SimulatedNode from, @Nullable Command command) {
        boolean reaches =
                leader != null
                        && leader.runs()
                        && (from == null || (from.runs() && cluster.connects(from, leader)));
        return reaches && !transferring
                ? propose(command, null)
                : failAfter(cluster.random.nextLong(SECONDS));
    }

    private <T> CompletableFuture<T> failAfter(long nanos) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        cluster.time.after(nanos, () -> answer.completeExceptionally(unavailable()));
        return answer;
    }

    private CompletableFuture<Answer> propose(
            @Nullable Command command, @Nullable GroupPeers next) {
        long latency = ROUND_TRIP + (requireNonNull(leader).slowDisk ? SLOW_FSYNC : 0);
        Pending entry =
                new Pending(
                        command, next, cluster.time.nanos() + latency, new CompletableFuture<>());
        pending.add(entry);
        cluster.time.after(latency, this::commit);
        return entry.answer();
    }

    private void commit() {
        while (leader != null
                && !pending.isEmpty()
                && pending.element().notBeforeNanos() <= cluster.time.nanos()
                && hasQuorum(leader, latestPeers())) {
            append(pending.remove());
        }
    }

    private void append(Pending entry) {
        Answer answer = Answers.DONE;
        if (entry.peers() != null) {
            peers = new GroupPeers(entry.peers().voters(), entry.peers().learners(), true);
            log.add(new Entry(null, peers));
            cluster.moved("group " + number + " has " + peers);
        } else if (entry.command() != null) {
            long millis = cluster.time.nanos() / MILLIS;
            Batch batch =
                    new Batch(
                            millis,
                            state.stamped() ? WALL_MILLIS + millis : 0,
                            List.of(entry.command()));
            answer = state.apply(batch).get(0);
            log.add(new Entry(batch, peers));
            cluster.committed(this, entry.command(), answer);
        }
        replicate(true);
        entry.answer().complete(answer);
    }

    /** Followers learn of a commit with the next message, which may be the next heartbeat. */
    private void replicate(boolean someLag) {
        if (leader == null) {
            return;
        }
        GroupPeers members = latestPeers();
        for (SimulatedNode node : cluster.nodes) {
            if (node == leader
                    || (members.has(node.peer)
                            && accepts(leader, node)
                            && !(someLag && cluster.random.nextInt(8) == 0))) {
                node.replica(number).receive(leader.id, node == leader || !node.lags);
            }
        }
    }

    CompletableFuture<?> change(SimulatedNode from, GroupPeers before, GroupPeers after) {
        if (changesHangNanos > 0) {
            return failAfter(changesHangNanos);
        } else if (from != leader || !before.equals(latestPeers()) || transferring) {
            return failAfter(ROUND_TRIP);
        }
        cluster.checks.change(this, from, before, after);
        for (String learner : after.learners()) {
            if (!before.has(learner) && !accepts(from, cluster.node(learner))) {
                return failAfter(5 * SECONDS); // Ratis waits for a new learner to catch up.
            }
        }
        return propose(null, after);
    }

    CompletableFuture<Boolean> transfer(SimulatedNode from, SimulatedNode to) {
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        long started = term;
        boolean possible =
                from == leader
                        && peers.voters().contains(to.peer)
                        && latestPeers().stable()
                        && accepts(from, to)
                        && hasQuorum(to, peers);
        transferring |= from == leader;
        cluster.time.after(
                possible ? 4 * ROUND_TRIP : 3 * SECONDS,
                () -> {
                    transferring = false;
                    if (possible && started == term && from == leader && hasQuorum(to, peers)) {
                        cluster.transfers++;
                        cluster.moved("group " + number + " is transferred from " + from.id);
                        lead(to);
                        from.replica(number).leading = false;
                    }
                    taken.complete(from != leader);
                });
        return taken;
    }
}
