package io.nextval.server.cluster;

import io.nextval.server.cluster.bootstrap.NodeRegistration;
import io.nextval.server.cluster.bootstrap.SlotAssigner;
import io.nextval.server.cluster.consistency.SequenceChecks;
import io.nextval.server.cluster.directory.SnapshotScheduler;
import io.nextval.server.cluster.leadership.LeaderBalancer;
import io.nextval.server.cluster.leadership.PartialPartition;
import io.nextval.server.cluster.leadership.SlowDisk;
import io.nextval.server.cluster.leadership.TransferCandidates;
import io.nextval.server.cluster.membership.GroupFailureCheck;
import io.nextval.server.cluster.peers.FeatureDiscovery;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the periodic jobs of a node in a fixed order, on one thread. {@link NodeGroups} starts it
 * once the groups are open. A job that throws ends the round, and the next round starts from the
 * first job.
 */
final class MaintenanceLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceLoop.class);
    private static final long PERIOD_MILLIS = 200;

    /** The period while a single node bootstraps, which has no peer to wait for. */
    private static final long SINGLE_NODE_PERIOD_MILLIS = 10;

    private final RaftNode raft;
    private final GroupFailureCheck failureCheck;
    private final NodeRegistration registration;
    private final SequenceChecks checks;
    private final SlotAssigner slots;
    private final PartialPartition partialPartition;
    private final SlowDisk slowDisk;
    private final LeaderBalancer balancer;
    private final SnapshotScheduler snapshots;
    private final FeatureDiscovery features;
    private final ScheduledExecutorService thread;

    /**
     * @param zone the zone of this node; empty if it has none
     * @param removed asks the peers whether this node was removed from the cluster
     * @param warmsUp whether to take warm-up snapshots, see {@link SnapshotScheduler}
     * @param fatal receives the reason why the node must stop
     */
    MaintenanceLoop(
            RaftNode raft,
            TransferCandidates transferCandidates,
            NodeRecord record,
            String zone,
            BooleanSupplier removed,
            boolean warmsUp,
            Consumer<StartupException> fatal) {
        this.raft = raft;
        this.failureCheck = new GroupFailureCheck(raft, record.id(), removed, fatal);
        this.registration = new NodeRegistration(raft, record, zone, fatal);
        this.checks = new SequenceChecks(raft);
        this.slots = new SlotAssigner(raft, checks);
        this.partialPartition = new PartialPartition(raft, transferCandidates);
        this.slowDisk = new SlowDisk(raft, transferCandidates);
        this.balancer = new LeaderBalancer(raft, record.id(), transferCandidates);
        this.snapshots =
                new SnapshotScheduler(
                        raft, slots::assigned, warmsUp, transferCandidates::markWarmedUp);
        this.features = new FeatureDiscovery(raft);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("maintenance"));
        Periodic.selfPaced(thread, "maintenance", this::run);
    }

    /** Returns the pause before the next round. */
    private long run() {
        runJobs();
        boolean single = raft.replicas().get(0).members().size() == 1;
        return single && !slots.assigned() ? SINGLE_NODE_PERIOD_MILLIS : PERIOD_MILLIS;
    }

    private void runJobs() {
        try {
            if (failureCheck.stopNodeIfGroupFailed()) {
                return;
            }
            raft.testFollowersIfOverdue();
            registration.tick();
            slots.tick();
            checks.tick();
            partialPartition.tick();
            slowDisk.tick();
            balancer.tick();
            snapshots.tick();
            features.tick();
        } catch (RuntimeException e) {
            LOG.warn("a maintenance job failed; retrying", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
