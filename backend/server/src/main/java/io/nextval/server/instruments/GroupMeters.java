package io.nextval.server.instruments;

import java.util.concurrent.atomic.LongAdder;

/** What a node counts and times of one group, since it started. Thread-safe. */
public final class GroupMeters {
    private final int group;
    private final LongAdder numbers = new LongAdder();
    private final LongAdder commands = new LongAdder();
    private final LongAdder leaderChanges = new LongAdder();
    private final SizeHistogram batches = new SizeHistogram();
    private final DurationHistogram commits = new DurationHistogram();
    private final DurationHistogram syncs = new DurationHistogram();
    private volatile Snapshots snapshots = new Snapshots(0, 0, 0, 0);

    /**
     * The snapshots that this node has saved.
     *
     * @param count how many
     * @param bytes size of the last one
     * @param pauseNanos how long it kept the log waiting
     * @param nanos how long it took until it was on the disk, the pause included
     */
    public record Snapshots(long count, long bytes, long pauseNanos, long nanos) {}

    public GroupMeters(int group) {
        this.group = group;
    }

    /** The group's number, 0 for the catalog. */
    public int group() {
        return group;
    }

    /** This node, as the group's leader, handed out so many more numbers. */
    public void handedOut(long count) {
        numbers.add(count);
    }

    /** How many numbers this node handed out as the group's leader. */
    public long numbers() {
        return numbers.sum();
    }

    /** This node, in any role, applied an entry with so many commands. */
    public void applied(int count) {
        commands.add(count);
    }

    /** How many commands this node has applied. */
    public long commands() {
        return commands.sum();
    }

    /** The group has a leader again, or another one. */
    public void leaderChanged() {
        leaderChanges.increment();
    }

    public long leaderChanges() {
        return leaderChanges.sum();
    }

    /** How many calls this node, as the leader, put into one entry of the log. */
    public SizeHistogram batches() {
        return batches;
    }

    /** How long entries took from this node, as the leader, until they were in its state. */
    public DurationHistogram commits() {
        return commits;
    }

    /** How long it took to force the log to this node's disk. */
    public DurationHistogram syncs() {
        return syncs;
    }

    /** One more snapshot is on the disk. Told by one thread at a time. */
    public void saved(long bytes, long pauseNanos, long nanos) {
        snapshots = new Snapshots(snapshots.count() + 1, bytes, pauseNanos, nanos);
    }

    public Snapshots snapshots() {
        return snapshots;
    }
}
