package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.Fsync;
import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes the name of a new log segment durable before any entry in it is acknowledged. Ratis fsyncs
 * segments but never their directory. One for each group; used by the log's worker thread.
 *
 * <p>That thread calls the state machine's {@code flush} before each fsync of the log, and counts
 * entries as written only if that succeeds; {@link #sync} runs there. Renames and truncations need
 * nothing more: they close the open segment, so the next entry creates a new one, and the same
 * fsync covers them.
 */
public final class SegmentNames {
    private @Nullable Object synced;

    /** Fsyncs the log's directory, unless it has done so since the open segment was created. */
    public void sync(RaftLog log, Path directory) throws IOException {
        Object open = RatisInternals.openSegment(log);
        if (!open.equals(synced)) {
            Fsync.of(directory);
            synced = open;
        }
    }
}
