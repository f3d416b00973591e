package io.nextval.server.consensus.raft;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Hashes a replica's state at log indexes that the other replicas choose too, so that they can be
 * compared. The state is captured as for a snapshot, by copy-on-write, and hashed on another
 * thread. Callers hold the lock under which entries are applied, except for {@link #latest}.
 *
 * <p>No message is needed to agree on an index. A busy group uses the first entry in each period of
 * log time, which is part of the log. In an idle group, all replicas are at the last entry.
 */
public final class StateDigests {
    private static final Logger LOG = LoggerFactory.getLogger(StateDigests.class);

    /** The period for a small state. */
    public static final long PERIOD_MILLIS =
            Math.max(600, Long.getLong("nextval.raft.compareMillis", 30_000));

    /** The period doubles with each doubling of the data beyond this, which bounds the cost. */
    private static final long SMALL_BYTES = 16 << 20;

    private static final int KEPT = 4;
    private static final int DIGEST_BYTES = 16;

    private final Executor thread;
    private volatile NavigableMap<Long, String> digests = Collections.emptyNavigableMap();
    private volatile boolean hashing;

    /** Nothing is hashed until there is a peer to compare with. */
    private boolean wanted;

    private long polledIndex = -1;
    private long idleNotBeforeNanos = System.nanoTime();

    StateDigests(Executor thread) {
        this.thread = thread;
    }

    /** The latest digests by log index. Thread-safe. */
    NavigableMap<Long, String> latest() {
        return digests;
    }

    /** Called after each entry. */
    void applied(long index, GroupState state, long previousLogTimeMillis) {
        if (wanted) {
            long period = periodMillis(state);
            if (state.logTimeMillis() / period != previousLogTimeMillis / period) {
                hash(index, state);
            }
        }
    }

    /** Called every few seconds; hashes the state if it has not changed since the last call. */
    void poll(long index, GroupState state) {
        boolean idle = index == polledIndex;
        wanted = true;
        polledIndex = index;
        long now = System.nanoTime();
        if (idle
                && index >= 0
                && !hashing
                && !digests.containsKey(index)
                && now - idleNotBeforeNanos >= 0) {
            idleNotBeforeNanos = now + TimeUnit.MILLISECONDS.toNanos(periodMillis(state));
            hash(index, state);
        }
    }

    private static long periodMillis(GroupState state) {
        return PERIOD_MILLIS
                * Math.max(1, 2 * Long.highestOneBit(state.memory().dataBytes() / SMALL_BYTES));
    }

    private void hash(long index, GroupState state) {
        if (hashing) {
            return;
        }
        hashing = true;
        SnapshotWriter snapshot = state.beginSnapshot();
        try {
            thread.execute(() -> record(index, snapshot));
        } catch (RejectedExecutionException e) {
            LOG.trace("the node is closing", e);
        }
    }

    private void record(long index, SnapshotWriter snapshot) {
        try {
            MessageDigest sha = sha256();
            snapshot.writeTo((bytes, length) -> sha.update(bytes, 0, length));
            NavigableMap<Long, String> more = new TreeMap<>(digests);
            more.put(index, HexFormat.of().formatHex(sha.digest(), 0, DIGEST_BYTES));
            if (more.size() > KEPT) {
                more.pollFirstEntry();
            }
            digests = Collections.unmodifiableNavigableMap(more);
        } finally {
            hashing = false;
        }
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
