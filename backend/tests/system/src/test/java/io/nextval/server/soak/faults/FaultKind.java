package io.nextval.server.soak.faults;

import static io.nextval.server.soak.testbed.Equipment.C_COMPILER;
import static io.nextval.server.soak.testbed.Equipment.LOOP_DEVICES;
import static io.nextval.server.soak.testbed.Equipment.NONE;

import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Scale;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.FaultyMachine.Disk;

import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/** Every fault that a schedule can inject. */
public enum FaultKind {
    KILL(NONE),
    PAUSE(NONE),
    SYMMETRIC_PARTITION(NONE),
    ONE_WAY_PARTITION(NONE),
    BRIDGE_PARTITION(NONE),
    SLOW_LINKS(NONE),
    HUNG_DISK(C_COMPILER),
    SLOW_DISK(C_COMPILER),
    FAILING_DISK(C_COMPILER),
    FULL_DISK(C_COMPILER),
    POWER_LOSS_ON_SOME(LOOP_DEVICES),
    POWER_LOSS_ON_ALL(LOOP_DEVICES),
    CLOCK_JUMP(C_COMPILER),
    ROLLING_RESTART(NONE),
    SNAPSHOT_INSTALLATION(NONE),
    JOIN(NONE),
    REMOVE(NONE),
    REPLACE(NONE),
    MOVE_SLOTS(NONE),
    RENAME(NONE),
    AT_A_MESSAGE(NONE),
    COPIED_CLIENT(NONE),
    CORRUPTED_REPLICA(NONE),
    GROUP_OUTAGE(NONE),
    CALLER_SURGE(NONE),
    DEATH_DURING_REPLAY(NONE),
    LEADER_TRANSFER(NONE),
    STALE_LEADER(NONE);

    private final Equipment needs;

    FaultKind(Equipment needs) {
        this.needs = needs;
    }

    /** Starts the fault; empty if it does not apply to the cluster as it is now. */
    public Optional<Injection> inject(Testbed bed, Random random) {
        return switch (this) {
            case KILL -> ProcessFaults.kill(bed, random);
            case PAUSE -> ProcessFaults.pause(bed, random);
            case SYMMETRIC_PARTITION -> NetworkFaults.symmetric(bed, random);
            case ONE_WAY_PARTITION -> NetworkFaults.oneWay(bed, random);
            case BRIDGE_PARTITION -> NetworkFaults.bridge(bed, random);
            case SLOW_LINKS -> NetworkFaults.slow(bed, random);
            case HUNG_DISK -> MachineFaults.stallDisk(bed, Disk.HUNG, random);
            case SLOW_DISK -> MachineFaults.stallDisk(bed, Disk.SLOW, random);
            case FAILING_DISK -> MachineFaults.breakDisk(bed, Disk.FAILING, random);
            case FULL_DISK -> MachineFaults.breakDisk(bed, Disk.FULL, random);
            case POWER_LOSS_ON_SOME -> MachineFaults.cutPowerOfSome(bed, random);
            case POWER_LOSS_ON_ALL -> MachineFaults.cutPowerOfAll(bed);
            case CLOCK_JUMP -> MachineFaults.jumpClocks(bed, random);
            case ROLLING_RESTART -> ProcessFaults.restartInTurn(bed, random);
            case SNAPSHOT_INSTALLATION -> ProcessFaults.fallBehind(bed, random);
            case JOIN -> MembershipFaults.join(bed, random);
            case REMOVE -> MembershipFaults.remove(bed, random);
            case REPLACE -> MembershipFaults.replace(bed, random);
            case MOVE_SLOTS -> TransferFaults.moveSlots(bed, random);
            case LEADER_TRANSFER -> LeaderTransfers.inject(bed, random);
            case STALE_LEADER -> StaleLeader.inject(bed);
            case RENAME -> TransferFaults.rename(bed, random);
            case AT_A_MESSAGE -> TriggeredFaults.duringSuccession(bed, random);
            case COPIED_CLIENT -> CopiedClient.inject(bed, random);
            case CORRUPTED_REPLICA -> CorruptedReplica.inject(bed, random);
            case GROUP_OUTAGE -> GroupOutage.inject(bed, random);
            case CALLER_SURGE -> CallerSurge.inject(bed, random);
            case DEATH_DURING_REPLAY -> LongReplay.inject(bed, random);
        };
    }

    public Equipment needs() {
        return needs;
    }

    /** At most one such fault is in effect, and it recovers after the others. */
    public boolean changesMembers() {
        return this == JOIN || this == REMOVE || this == REPLACE || this == CORRUPTED_REPLICA;
    }

    /** Such a fault harms no node, and recovers last of all. */
    public boolean transfers() {
        return this == MOVE_SLOTS || this == RENAME;
    }

    /** Whether a leader may fail because of it, and lose its blocks. The others are orderly. */
    public boolean mayFailALeader() {
        return switch (this) {
            case ROLLING_RESTART,
                    JOIN,
                    REMOVE,
                    MOVE_SLOTS,
                    RENAME,
                    LEADER_TRANSFER,
                    COPIED_CLIENT ->
                    false;
            default -> true;
        };
    }

    /** Such a fault triggers one of the guards around replication, and runs only on request. */
    public boolean triggersAGuard() {
        return this == COPIED_CLIENT || this == CORRUPTED_REPLICA || this == GROUP_OUTAGE;
    }

    /** Such a fault takes the machine's processors for many seconds, which a short run lacks. */
    public boolean isHeavy() {
        return this == CALLER_SURGE || this == DEATH_DURING_REPLAY;
    }

    /**
     * Whether both can be in effect at once. A group outage must know which groups have a quorum. A
     * corrupted replica is outvoted only while the others are healthy, and need no snapshot of it.
     * A replay needs its bulk load to stay in one group.
     */
    public boolean combinesWith(FaultKind other) {
        if (this == other || this == GROUP_OUTAGE || other == GROUP_OUTAGE) {
            return false;
        } else if (this == CORRUPTED_REPLICA || other == CORRUPTED_REPLICA) {
            return transfers() || other.transfers();
        } else if (this == DEATH_DURING_REPLAY || other == DEATH_DURING_REPLAY) {
            return this != MOVE_SLOTS && other != MOVE_SLOTS && !(isHeavy() && other.isHeavy());
        }
        return !(changesMembers() && other.changesMembers()) && !(transfers() && other.transfers());
    }

    /** Such a fault tests little by itself, so a second one always joins it. */
    public boolean needsCompany() {
        return transfers() || this == CORRUPTED_REPLICA;
    }

    /** By how many nodes the cluster has grown afterwards. */
    public int growth() {
        return this == JOIN ? 1 : this == REMOVE ? -1 : 0;
    }

    /** The size of the smallest cluster that can have this fault. */
    public int nodesMin() {
        return switch (this) {
            case GROUP_OUTAGE -> 4;
            case BRIDGE_PARTITION,
                    SNAPSHOT_INSTALLATION,
                    REPLACE,
                    AT_A_MESSAGE,
                    CORRUPTED_REPLICA,
                    DEATH_DURING_REPLAY,
                    LEADER_TRANSFER,
                    STALE_LEADER ->
                    3;
            case SYMMETRIC_PARTITION, ONE_WAY_PARTITION, SLOW_LINKS, POWER_LOSS_ON_SOME, REMOVE ->
                    2;
            default -> 1;
        };
    }

    /** Whether this fault can begin while the other is in effect, on a machine of this scale. */
    public boolean canFollow(FaultKind first, Scale scale) {
        boolean surgeMeetsAStart =
                (this == CALLER_SURGE && first.startsNodes())
                        || (first == CALLER_SURGE && startsNodes());
        if (!combinesWith(first) || (surgeMeetsAStart && !scale.startsNodesDuringASurge())) {
            return false;
        }
        return switch (this) {
            case AT_A_MESSAGE, DEATH_DURING_REPLAY, LEADER_TRANSFER, STALE_LEADER ->
                    first.leavesAllNodesHealthy();
            case SNAPSHOT_INSTALLATION, POWER_LOSS_ON_ALL ->
                    first.leavesAllNodesHealthy() || first.isPartition();
            default -> true;
        };
    }

    private boolean startsNodes() {
        return switch (this) {
            case KILL,
                    FAILING_DISK,
                    FULL_DISK,
                    POWER_LOSS_ON_SOME,
                    POWER_LOSS_ON_ALL,
                    ROLLING_RESTART,
                    SNAPSHOT_INSTALLATION,
                    JOIN,
                    REPLACE,
                    AT_A_MESSAGE,
                    CORRUPTED_REPLICA,
                    GROUP_OUTAGE,
                    DEATH_DURING_REPLAY ->
                    true;
            default -> false;
        };
    }

    /** A rolling restart and a transfer are over when their injection returns. */
    private boolean leavesAllNodesHealthy() {
        return switch (this) {
            case SLOW_LINKS,
                    CLOCK_JUMP,
                    ROLLING_RESTART,
                    MOVE_SLOTS,
                    RENAME,
                    COPIED_CLIENT,
                    CALLER_SURGE,
                    LEADER_TRANSFER ->
                    true;
            default -> false;
        };
    }

    private boolean isPartition() {
        return this == SYMMETRIC_PARTITION || this == ONE_WAY_PARTITION || this == BRIDGE_PARTITION;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
