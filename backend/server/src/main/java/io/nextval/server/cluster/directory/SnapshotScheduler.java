package io.nextval.server.cluster.directory;

import io.nextval.server.config.TimingProfile;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.raft.SnapshotRequest;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Periodically offers every group a snapshot, so that the logs of idle groups are compacted too,
 * and has Ratis purge the logs of busy groups, which save their state unasked. It also begins the
 * snapshots that a group had to postpone. Called by the maintenance thread; blocks while a snapshot
 * is taken.
 *
 * <p>The first snapshot of a process loads so much code that its group pauses for about 100 ms, and
 * it does so on all nodes at once, because all snapshot a group at the same entry. So soon after it
 * starts, each node takes warm-up snapshots of the catalog and of the groups that it does not lead,
 * where no client waits for a value. Only the catalog gets one that is not due.
 */
public final class SnapshotScheduler {
    private static final long PERIOD_NANOS =
            TimeUnit.MILLISECONDS.toNanos(
                    Long.getLong("nextval.raft.snapshotPeriodMillis", 600_000));
    private static final long WARM_UP_DELAY_NANOS =
            TimingProfile.shortened(TimeUnit.SECONDS.toNanos(3));

    /** Until so many entries can be purged, they stay for followers that lag. */
    private static final long PURGED_ENTRIES_MIN = 100_000;

    private final RaftNode raft;
    private final BooleanSupplier bootstrapped;
    private final Runnable onWarmedUp;
    private long snapshotNotBefore = System.nanoTime() + PERIOD_NANOS;
    private long warmUpNotBefore = System.nanoTime() + WARM_UP_DELAY_NANOS;
    private boolean warmedUp;

    /**
     * @param bootstrapped whether the cluster can issue values
     * @param warmsUp whether to take warm-up snapshots
     * @param onWarmedUp runs after the warm-up, or at once if there is none
     */
    public SnapshotScheduler(
            RaftNode raft, BooleanSupplier bootstrapped, boolean warmsUp, Runnable onWarmedUp) {
        this.raft = raft;
        this.bootstrapped = bootstrapped;
        this.onWarmedUp = onWarmedUp;
        if (!warmsUp) {
            warmedUp = true;
            onWarmedUp.run();
        }
    }

    /** Takes the snapshots that are due. */
    public void tick() {
        long now = System.nanoTime();
        if (now - snapshotNotBefore >= 0) {
            snapshotNotBefore = now + PERIOD_NANOS;
            raft.replicas().forEach(replica -> raft.snapshot(replica, SnapshotRequest.IF_DUE));
        } else if (!warmedUp) {
            warmUp(now);
        }
        for (GroupReplica replica : raft.replicas()) {
            raft.snapshotIfDue(replica);
            if (raft.replacedEntries(replica) >= PURGED_ENTRIES_MIN) {
                raft.snapshot(replica, SnapshotRequest.PURGE);
            }
        }
    }

    /** Whether the warm-up has ended. */
    public boolean isWarm() {
        return warmedUp;
    }

    private void warmUp(long now) {
        if (!serving()) {
            warmUpNotBefore = now + WARM_UP_DELAY_NANOS;
        } else if (now - warmUpNotBefore >= 0) {
            warmedUp = true;
            for (GroupReplica replica : raft.replicas()) {
                if (replica.group() == 0) {
                    raft.snapshot(replica, SnapshotRequest.ALWAYS);
                } else if (!replica.leading()) {
                    raft.snapshot(replica, SnapshotRequest.IF_DUE);
                }
            }
            onWarmedUp.run();
        }
    }

    /** Whether every group has a leader, and this node has caught up with it. */
    private boolean serving() {
        return bootstrapped.getAsBoolean()
                && raft.replicas().stream().allMatch(GroupReplica::hasAppliedTerm);
    }
}
