package io.nextval.server.consensus.disk;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.server.config.StartupException;
import io.nextval.server.threads.Periodic;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Detects that this node's disk is slow, hangs or fails. Thread-safe and non-blocking.
 *
 * <p><b>The probe.</b> Ratis calls fsync in several places that cannot be observed from outside, so
 * this class times an fsync of its own, on a small file next to the logs. It probes when a log has
 * waited for the disk for a moment, and once a second on an idle cluster node. A log that makes
 * progress needs no probe, so a busy node pays nothing. If only a log's own file hangs, the probe
 * succeeds; the log's lack of progress then counts, with a longer limit, because starting a new
 * segment takes several fsyncs in a row.
 *
 * <p><b>Two states.</b> The disk is <em>stalled</em> only while an fsync is over the limit: the
 * node takes no part in Raft then. It stays <em>overdue</em> until an fsync is within the limit
 * again: that is what the node reports. So a disk that needs two seconds for each fsync is reported
 * once, and a cluster of such disks still makes progress.
 *
 * <p>Time is counted in ticks, so a pause of the whole process is not blamed on the disk.
 */
public final class DiskWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** Part of the protocol between nodes: a leader recognizes this text. */
    private static final String REFUSAL = "an fsync on the disk of this node is overdue";

    private static final String PROBE_FILE = "disk-probe";
    private static final long TICK_MILLIS = 100;
    private static final int FSYNC_TICKS_MAX = 15;
    private static final int FAST_FSYNC_TICKS_MAX = 4;
    private static final int LOG_TICKS_MAX = 35;
    private static final int LOG_TICKS_BEFORE_PROBE = 2;
    private static final int IDLE_TICKS_BEFORE_PROBE = 10;

    private final Path directory;

    /** One thread counts ticks while the other may hang in the probe. */
    private final ScheduledExecutorService ticker =
            Executors.newSingleThreadScheduledExecutor(
                    new DefaultThreadFactory("disk-watch", true));

    private final ExecutorService prober =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("disk-probe", true));

    private final AtomicBoolean logFlushed = new AtomicBoolean();
    private volatile Consumer<StartupException> fatal = reason -> {};
    private volatile int logTicks;
    private volatile boolean hasPeers;
    private volatile boolean probing;
    private volatile boolean stalled;
    private volatile boolean overdue;
    private volatile boolean slow;
    private volatile boolean failed;
    private volatile boolean closed;

    /** Stays open, so that a lack of file descriptors is not taken for a disk failure. */
    private volatile @Nullable FileChannel probeFile;

    /** Age of the running probe; 0 once its outcome was counted. Used only by {@link #tick}. */
    private int probeTicks;

    /** Ticks since the disk was last seen to work. Used only by {@link #tick}. */
    private int idleTicks;

    /**
     * @param directory holds the directories of the groups
     */
    public DiskWatch(Path directory) {
        this.directory = directory;
    }

    /** Sets the action that stops the node when its storage has failed. */
    public void onFailure(Consumer<StartupException> stop) {
        fatal = stop;
    }

    /** Whether an fsync is over the limit right now, or the storage has failed. */
    public boolean stalled() {
        return stalled || failed;
    }

    /** Whether the disk has stalled, and has not completed an fsync within the limit since. */
    public boolean overdue() {
        return overdue;
    }

    /**
     * Whether the latest probe took 0.4 seconds or more. The disk is probed until one is faster.
     */
    public boolean slow() {
        return slow;
    }

    /** The answer to a peer's call that needs the disk while it is stalled. */
    public static IOException refusal() {
        return new IOException(REFUSAL);
    }

    /** Whether a call to a peer failed with that peer's {@link #refusal}. */
    public static boolean isRefusal(IOException failure) {
        return String.valueOf(failure.getMessage()).contains(REFUSAL);
    }

    public void start() {
        Periodic.withDelay(ticker, "disk watch", TICK_MILLIS, TICK_MILLIS, this::tick);
    }

    /**
     * Reports the state of the logs, once a tick.
     *
     * @param waitTicks the longest time for which a log has had entries to flush and flushed none
     * @param flushed whether a log has flushed entries since the last report
     * @param replicated whether another node could take over a group
     */
    public void logs(int waitTicks, boolean flushed, boolean replicated) {
        logTicks = waitTicks;
        hasPeers = replicated;
        if (flushed) {
            logFlushed.set(true);
        }
    }

    /** Stops the node: after a failed fsync, a second one may succeed without writing anything. */
    void writeFailed(Path path, IOException cause) {
        fail(
                new StartupException(
                        StartupException.EXIT_DATA,
                        path
                                + " cannot be written ("
                                + cause.getMessage()
                                + "); free space or repair the disk, then restart this node",
                        cause));
    }

    /** Withdraws the node from Raft permanently, and stops it. */
    public void fail(StartupException reason) {
        failed = true;
        fatal.accept(reason);
    }

    private void tick() {
        boolean running = probing;
        boolean timely = !running && probeTicks > 0 && probeTicks <= FSYNC_TICKS_MAX;
        if (probeTicks > 0 && (!running || probeTicks > FAST_FSYNC_TICKS_MAX)) {
            slow = probeTicks > FAST_FSYNC_TICKS_MAX;
        }
        probeTicks = running ? probeTicks + 1 : 0;
        int waitTicks = logTicks;
        stalled = probeTicks > FSYNC_TICKS_MAX || waitTicks > LOG_TICKS_MAX;
        if (stalled && !overdue) {
            overdue = true;
            LOG.warn(
                    "an fsync in {} is overdue; this node leaves its groups to the other nodes"
                            + " until the disk responds. Check the disk",
                    directory);
        } else if (overdue && timely && waitTicks <= FSYNC_TICKS_MAX) {
            overdue = false;
            LOG.info("the disk responds again");
        }
        idleTicks = logFlushed.getAndSet(false) || running ? 0 : idleTicks + 1;
        boolean due =
                waitTicks >= LOG_TICKS_BEFORE_PROBE
                        || overdue
                        || slow
                        || (hasPeers && idleTicks >= IDLE_TICKS_BEFORE_PROBE);
        if (due && !running && !failed) {
            probing = true;
            probeTicks = 1;
            idleTicks = 0;
            prober.execute(this::probe);
        }
    }

    private void probe() {
        try {
            FileChannel file = openProbeFile();
            if (file != null) {
                file.write(ByteBuffer.allocate(Long.BYTES), 0);
                file.force(false);
            }
        } catch (IOException e) {
            if (!closed) {
                writeFailed(directory, e);
            }
        } finally {
            probing = false;
        }
    }

    private @Nullable FileChannel openProbeFile() {
        if (probeFile == null && !closed) {
            try {
                probeFile =
                        FileChannel.open(
                                directory.resolve(PROBE_FILE),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
            } catch (IOException e) {
                LOG.debug("the probe file cannot be opened now", e);
            }
        }
        return probeFile;
    }

    /** Closing the file waits for a probe that hangs, so another thread does it. */
    public void close() {
        if (!closed) {
            closed = true;
            ticker.shutdown();
            prober.execute(this::closeProbeFile);
            prober.shutdown();
        }
    }

    private void closeProbeFile() {
        FileChannel file = probeFile;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.debug("the probe file did not close cleanly", e);
        }
    }
}
