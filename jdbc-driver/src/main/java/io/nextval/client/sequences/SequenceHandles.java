package io.nextval.client.sequences;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.SharedBlocks;
import io.nextval.client.cluster.WeakValues;
import io.nextval.wire.SequenceRef;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The client's sequence handles. At most one handle per sequence is reachable at a time, because
 * the callers of two handles would not be combined. Thread-safe.
 *
 * <p>Unused handles are kept, with their reserved values. When there are too many, all strong
 * references are dropped; handles that are still in use are found through weak references.
 */
public final class SequenceHandles {
    private final Cluster cluster;
    private final ReentrantLock lock = new ReentrantLock();
    private final WeakValues<SequenceRef, SequenceHandle> handles = new WeakValues<>();
    private final Set<SequenceHandle> kept = new HashSet<>();

    public SequenceHandles(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a sequence's handle. The client must be connected. The deadline is for {@link
     * SharedBlocks#of}.
     */
    public SequenceHandle of(SequenceRef sequence, Deadline deadline) {
        SharedBlocks shared = SharedBlocks.of(cluster, deadline);
        lock.lock();
        try {
            SequenceHandle known = handles.get(sequence);
            SequenceHandle handle = known == null ? add(sequence, shared) : known;
            if (kept.add(handle) && kept.size() > ClientLimits.SEQUENCES_MAX) {
                kept.clear();
            }
            return handle;
        } finally {
            lock.unlock();
        }
    }

    private SequenceHandle add(SequenceRef sequence, SharedBlocks shared) {
        SequenceHandle handle =
                new SequenceHandle(
                        cluster,
                        sequence.schema(),
                        sequence.name(),
                        sequence.slot(),
                        shared.cacheOf(sequence));
        handles.put(sequence, handle);
        return handle;
    }
}
