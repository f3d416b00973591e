package io.nextval.server.consensus.raft;

import org.apache.ratis.metrics.Timekeeper;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes the name of a new log segment durable before any entry in it is acknowledged. Ratis fsyncs
 * segments but never their directory. Called by the log worker threads, of which each group has
 * one.
 *
 * <p><b>How it hooks into Ratis.</b> Ratis has no callback for a new segment, but it times each
 * task of the log worker, and {@link RatisTimers} supplies the timers. The timer of the task that
 * creates a segment marks the thread. The same thread calls the state machine's {@code flush}
 * before each fsync of the log, and counts entries as written only if that succeeds; {@link #sync}
 * runs there. Renames and truncations need no hook of their own: they close the open segment, so
 * the next entry creates a new one, and the same fsync covers them.
 *
 * <p>If Ratis does not use our timers, for example because an application that embeds a node
 * supplies others, every flush syncs the directory. That is slower but safe.
 */
final class SegmentNames {
    // Ratis derives these names from the classes of its tasks.
    private static final String CREATE_TIMER = "startlogsegmentExecutionTime";
    private static final String WRITE_TIMER = "writelogExecutionTime";

    private static final ThreadLocal<Boolean> UNSYNCED = ThreadLocal.withInitial(() -> true);
    private static volatile boolean hooked;

    private SegmentNames() {}

    /** The timer to give to Ratis under this name; null if any will do. */
    static @Nullable Timekeeper timer(String name) {
        if (name.equals(WRITE_TIMER)) {
            hooked = true;
        }
        return name.equals(CREATE_TIMER) ? SegmentNames::creating : null;
    }

    private static Timekeeper.Context creating() {
        UNSYNCED.set(true);
        return () -> 0;
    }

    /** Fsyncs the log's directory if this thread has created a segment since the last call. */
    static void sync(Path directory) throws IOException {
        if (UNSYNCED.get() || !hooked) {
            Fsync.of(directory);
            UNSYNCED.set(false);
        }
    }
}
