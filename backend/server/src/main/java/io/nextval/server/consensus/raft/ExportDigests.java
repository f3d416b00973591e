package io.nextval.server.consensus.raft;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.TransferExport;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Hashes what a slot move or a rename would take from this replica, at the entry at which the
 * coordinator exports it from its own. The applying thread only, except for {@link #at}.
 *
 * <p>An export depends on the log time, so two exports are comparable only at one entry. That entry
 * is the barrier of the coordinator's read, which every replica recognizes by its reader. The
 * reader of an ordinary barrier is the upper half of a random UUID, and so has the version 4; that
 * of an export has another version.
 */
public final class ExportDigests {
    private static final Logger LOG = LoggerFactory.getLogger(ExportDigests.class);
    private static final long VERSION_MASK = 0xF000;
    private static final long EXPORT_VERSION = 0xE000;

    /** A barrier may be repeated, and two coordinators may overlap. */
    private static final int KEPT = 8;

    private static final int WAITING_MAX = 4;

    private final NavigableMap<Long, String> digests = new ConcurrentSkipListMap<>();
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    10,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(WAITING_MAX),
                    DaemonThreads.named("export-digest"));

    ExportDigests() {}

    /** The hash of one export, to which its chunks are added in order. Used by one thread. */
    public static final class Digest {
        private final MessageDigest sha = StateDigests.sha256();

        public void add(byte[] chunk) {
            sha.update(chunk);
        }

        /** Completes the hash. */
        public String text() {
            return HexFormat.of().formatHex(sha.digest());
        }
    }

    /** A new random reader for the barriers of exports. */
    static long newReader() {
        return (UUID.randomUUID().getMostSignificantBits() & ~VERSION_MASK) | EXPORT_VERSION;
    }

    /** Whether a coordinator exports at this entry. */
    static boolean isRequestedBy(Batch batch) {
        for (Command command : batch.commands()) {
            if (command instanceof BarrierCommand barrier
                    && (barrier.reader() & VERSION_MASK) == EXPORT_VERSION) {
                return true;
            }
        }
        return false;
    }

    /**
     * Captures the export, and hashes it on another thread. A replica that replays its log skips
     * most exports; a coordinator that misses a digest tries again.
     *
     * @return false if nothing was captured
     */
    boolean capture(GroupState state) {
        TransferExport export =
                thread.getQueue().remainingCapacity() == 0
                        ? null
                        : state.export(state.lockingTask());
        if (export == null) {
            return false;
        }
        long entry = state.appliedEntries();
        thread.execute(() -> hash(entry, export));
        return true;
    }

    private void hash(long entry, TransferExport export) {
        try (export) {
            Digest digest = new Digest();
            export.writeTo(ChunkCommand.BYTES_MAX, (chunk, last) -> digest.add(chunk));
            digests.put(entry, digest.text());
            if (digests.size() > KEPT) {
                digests.remove(digests.firstKey());
            }
        } catch (RuntimeException e) {
            LOG.error("the export of a slot move or a rename cannot be hashed", e);
        }
    }

    /** The digest at an entry, by {@link GroupState#appliedEntries}, or null. Thread-safe. */
    @Nullable String at(long entry) {
        return digests.get(entry);
    }
}
