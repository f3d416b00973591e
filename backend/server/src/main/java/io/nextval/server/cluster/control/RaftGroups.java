package io.nextval.server.cluster.control;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.health.Observation;
import io.nextval.server.cluster.health.ProcessorUse;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.membership.NodeTracker;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.threads.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The real {@link LocalGroups}. Ratis' administrative calls block, so each gets a thread. */
public final class RaftGroups implements LocalGroups, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftGroups.class);

    private final RaftNode raft;
    private final String self;
    private final NodeTracker nodes;
    private final GroupCreator creator;
    private final TwoPhaseCommitCoordinator coordinator;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(DaemonThreads.named("control-action"));

    private final ProcessorMeter processors = new ProcessorMeter();
    private volatile boolean warm;
    private volatile CompletableFuture<?> creation = CompletableFuture.completedFuture(null);

    public RaftGroups(
            RaftNode raft,
            NodeIdentity identity,
            DataDirectory directory,
            NodeTracker nodes,
            TwoPhaseCommitCoordinator coordinator) {
        this.raft = raft;
        this.self = identity.id();
        this.nodes = nodes;
        this.creator = new GroupCreator(raft, directory, identity);
        this.coordinator = coordinator;
    }

    /** Records that this node has finished its warm-up, and may be offered leaderships. */
    public void markWarm() {
        warm = true;
    }

    @Override
    public Observation observe() {
        int created = creator.created();
        Set<String> peers = new HashSet<>();
        nodes.nodes().keySet().forEach(peer -> peers.add(PeerIds.node(peer)));
        // The addresses follow the catalog a moment later.
        raft.replicas().get(0).state().nodes().forEach(node -> peers.add(node.id()));
        peers.remove(self);
        List<Observation.Replica> replicas = raft.replicas().stream().map(this::observe).toList();
        long commands = replicas.stream().mapToLong(each -> each.counts().commands()).sum();
        return new Observation(
                peers,
                raft.diskSlow(),
                raft.diskOverdue(),
                raft.replicas().stream().anyMatch(GroupReplica::diverges),
                warm,
                peers.isEmpty() ? ProcessorUse.IDLE : processors.observe(commands),
                created,
                replicas);
    }

    /** Ratis may throw while a group closes, which must not stop the planning for the others. */
    private Observation.Replica observe(GroupReplica replica) {
        GroupState state = replica.state();
        Observation.Counts counts =
                new Observation.Counts(replica.meters().commands(), state::calls);

        try {
            return new Observation.Replica(
                    replica.peers(),
                    replica.leader(),
                    replica.leading(),
                    replica.term(),
                    replica.keepsUp() && !replica.diverges(),
                    replica.following(),
                    counts,
                    state);
        } catch (RuntimeException e) {
            LOG.debug("group {} cannot be observed", replica.group(), e);
            GroupPeers unknown = new GroupPeers(List.of(), List.of(), false);
            return new Observation.Replica(unknown, "", false, 0, false, Set.of(), counts, state);
        }
    }

    @Override
    public GroupReplica log(int group) {
        return raft.replicas().get(group);
    }

    @Override
    public CompletableFuture<Boolean> transfer(int group, String target) {
        return call(() -> raft.transfer(log(group), target) || !log(group).leading());
    }

    @Override
    public CompletableFuture<?> change(int group, GroupPeers before, GroupPeers after) {
        return call(
                () -> {
                    nodes.updateAddresses(true);
                    try {
                        raft.change(log(group), before, after);
                        return true;
                    } catch (IOException | IllegalStateException e) {
                        // Ratis throws IllegalStateException if the term ends.
                        throw new GroupUnavailableException(
                                group, "did not commit the change: " + e.getMessage());
                    }
                });
    }

    @Override
    public CompletableFuture<?> create(int group, List<String> voters) {
        creation =
                call(
                        () -> {
                            creator.create(group, voters);
                            return true;
                        });
        return creation;
    }

    @Override
    public <T> CompletableFuture<T> compute(Supplier<T> work) {
        return call(work::get);
    }

    @Override
    public void taskStarted() {
        coordinator.wake();
    }

    private <T> CompletableFuture<T> call(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.execute(
                () -> {
                    try {
                        result.complete(work.call());
                    } catch (Exception | Error e) {
                        result.completeExceptionally(e);
                    }
                });
        return result;
    }

    /** Lets the creation of a group finish, because an interrupt would close its files. */
    @Override
    public void close() {
        threads.shutdown();
        creation.handle((done, failure) -> true)
                .completeOnTimeout(false, Timing.ANSWER, TimeUnit.NANOSECONDS)
                .join();
        threads.shutdownNow();
    }
}
