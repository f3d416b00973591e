package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.SnapshotSpace;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;

import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Saves one group's snapshots, one at a time, and measures the log since the last one for {@link
 * SnapshotPolicy}. Callers that pass the state hold the lock under which entries are applied. The
 * files are written on another thread, so no entry waits for them.
 */
public final class SnapshotSaver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSaver.class);

    /** The pause after a failed snapshot, which is due again at each entry. */
    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** See {@link #hasRested}. */
    private static final int REST_FACTOR = 10;

    /** Freeing so many bytes of data weighs as much as one byte of log. */
    private static final int FREED_BYTES_PER_LOG_BYTE = 4;

    /** A state, with the length and the time of all entries that this process applied before it. */
    private record Point(
            long index, int sequences, long dataBytes, long logBytes, long applyNanos) {}

    private record Saved(Point at, long fileBytes) {}

    private final SnapshotFiles files;
    private final GroupMeters meters;
    private final Executor writer;
    private final LongSupplier clock;

    /**
     * The newest durable snapshot. Its index never decreases: an installed snapshot can overtake
     * one that is still being saved, and Ratis closes a group that reports a smaller index than
     * before.
     */
    private volatile Saved newest = new Saved(new Point(RaftLog.INVALID_LOG_INDEX, 0, 0, 0, 0), 0);

    private long logBytes;
    private long applyNanos;
    private volatile boolean saving;
    private volatile boolean failed;
    private volatile long endedNanos;
    private volatile long tookNanos;

    /**
     * @param clock monotonic nanoseconds
     */
    public SnapshotSaver(
            SnapshotFiles files, GroupMeters meters, Executor writer, LongSupplier clock) {
        this.files = files;
        this.meters = meters;
        this.writer = writer;
        this.clock = clock;
    }

    /** The index of the last entry in the newest durable snapshot. Thread-safe. */
    public long index() {
        return newest.at().index();
    }

    /** Whether a snapshot is being written. Thread-safe. */
    public boolean saving() {
        return saving;
    }

    /**
     * Whether ten times the duration of the last snapshot has passed. That limits the cost of
     * snapshots that a count of entries forces, whatever the size of the state. Thread-safe.
     */
    public boolean hasRested() {
        return tookNanos == 0 || clock.getAsLong() - endedNanos >= REST_FACTOR * tookNanos;
    }

    /** Records that the state was read from this snapshot. */
    public void loaded(SnapshotFiles.Loaded snapshot) {
        remember(new Saved(point(snapshot.state(), snapshot.at()), snapshot.bytes()));
        failed = false;
    }

    /** Counts an entry of this length, which took so long to apply. */
    public void applied(int bytes, long nanos) {
        logBytes += bytes;
        applyNanos += nanos;
    }

    /**
     * Whether {@link #save} would begin a snapshot that is due. A short entry can be much work to
     * replay, so each new sequence weighs as much as an entry, and freed data counts too. A state
     * that has shrunk by much is therefore saved, and a restart does not load the larger one.
     */
    public boolean isDue(GroupState state, long index, boolean periodic) {
        if (!isReady()) {
            return false;
        } else if (failed) {
            return true;
        }
        Saved last = newest;
        long created = (long) state.size().sequences() - last.at().sequences();
        long freed = last.at().dataBytes() - state.memory().dataBytes();
        long work =
                Math.max(created * SnapshotPolicy.ENTRY_BYTES, freed / FREED_BYTES_PER_LOG_BYTE);
        return SnapshotPolicy.isDue(
                index - last.at().index(),
                Math.max(logBytes - last.at().logBytes(), work),
                applyNanos - last.at().applyNanos(),
                last.fileBytes(),
                periodic);
    }

    private boolean isReady() {
        return !saving && (!failed || clock.getAsLong() - endedNanos >= RETRY_NANOS);
    }

    /** Captures the state, unless it is saved, or a snapshot is under way or has just failed. */
    public void save(GroupState state, TermIndex at) {
        if (!isReady() || at.getIndex() <= index()) {
            return;
        }
        long from = clock.getAsLong();
        SnapshotWriter snapshot = state.beginSnapshot();
        long pause = clock.getAsLong() - from;
        Point point = point(state, at);
        saving = true;
        try {
            writer.execute(() -> write(snapshot, at, point, from, pause));
        } catch (RejectedExecutionException e) {
            LOG.trace("the node is closing", e);
        }
    }

    private Point point(GroupState state, TermIndex at) {
        return new Point(
                at.getIndex(),
                state.size().sequences(),
                state.memory().dataBytes(),
                logBytes,
                applyNanos);
    }

    private void write(SnapshotWriter snapshot, TermIndex at, Point point, long from, long pause) {
        boolean written = false;
        try {
            long bytes = files.write(snapshot, at, leastBytes(point));
            remember(new Saved(point, bytes));
            written = true;
            meters.saved(bytes, pause, clock.getAsLong() - from);
            files.keepNewest(SnapshotPolicy.SNAPSHOTS_KEPT);
            LOG.info("group {}: saved snapshot at log index {}", meters.group(), at.getIndex());
        } catch (IOException e) {
            meters.snapshotFailed();
            LOG.error(
                    "group {}: cannot save a snapshot ({}), so the log keeps growing; free space"
                            + " or repair the disk",
                    meters.group(),
                    e instanceof SnapshotSpace.NoSpaceException ? e.getMessage() : e.toString());
        } finally {
            long now = clock.getAsLong();
            endedNanos = now;
            tookNanos = now - from;
            failed = !written;
            saving = false;
        }
    }

    /**
     * A lower estimate of a snapshot's size: that of the last one, less the share of freed data.
     */
    private long leastBytes(Point next) {
        Saved last = newest;
        double kept = (next.dataBytes() + 1.0) / (last.at().dataBytes() + 1.0);
        return (long) (last.fileBytes() * Math.min(1, kept));
    }

    private synchronized void remember(Saved saved) {
        if (saved.at().index() >= newest.at().index()) {
            newest = saved;
        }
    }
}
