package io.nextval.client.cluster;

import io.nextval.client.Deadline;
import io.nextval.client.blocks.BlockCache;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The blocks that the JVM has reserved from one cluster's sequences. All clients of that cluster
 * share them, whatever their users, hosts and timeouts. Thread-safe.
 */
public final class SharedBlocks {
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Map<Cluster, SharedBlocks> OF_CLIENTS = new HashMap<>();

    private final WeakValues<SequenceRef, BlockCache> blocks = new WeakValues<>();

    private SharedBlocks() {}

    /**
     * Returns the blocks for a connected client; the first call decides which they are. It may
     * connect this client or another one to a further node, to determine whether they use the same
     * cluster.
     */
    public static SharedBlocks of(Cluster client, Deadline deadline) {
        Set<Cluster> compared = new HashSet<>();
        while (true) {
            List<Cluster> uncompared = new ArrayList<>();
            SharedBlocks known = find(client, compared, uncompared);
            if (known != null) {
                return known;
            }
            for (Cluster other : uncompared) {
                ClusterComparison.run(client, other, deadline);
                compared.add(other);
            }
        }
    }

    /**
     * Returns the blocks of the other clients of the same cluster, or new ones. Returns null if
     * some clients must be compared first, and adds those to {@code uncompared}. Two clients that
     * connected to the same node but authenticated different keys do not share blocks, because
     * neither would trust the other's.
     */
    private static @Nullable SharedBlocks find(
            Cluster client, Set<Cluster> compared, List<Cluster> uncompared) {
        LOCK.lock();
        try {
            SharedBlocks known = OF_CLIENTS.get(client);
            if (known != null) {
                return known;
            }
            ClusterIdentity identity = client.identity();
            Set<SharedBlocks> same = new LinkedHashSet<>();
            Set<SharedBlocks> others = new HashSet<>();
            for (Map.Entry<Cluster, SharedBlocks> entry : OF_CLIENTS.entrySet()) {
                ClusterIdentity other = entry.getKey().identity();
                if (identity.isSameAs(other)) {
                    same.add(entry.getValue());
                } else if (identity.claimsToBe(other) && !compared.contains(entry.getKey())) {
                    uncompared.add(entry.getKey());
                } else if (identity.sharesNodeWith(other)) {
                    others.add(entry.getValue());
                }
            }
            same.removeAll(others);
            SharedBlocks found = same.isEmpty() ? new SharedBlocks() : same.iterator().next();
            return uncompared.isEmpty() ? join(client, found) : null;
        } finally {
            LOCK.unlock();
        }
    }

    private static SharedBlocks join(Cluster client, SharedBlocks blocks) {
        if (!client.isClosed()) {
            OF_CLIENTS.put(client, blocks);
        }
        return blocks;
    }

    /** Removes a client that was closed. */
    static void leave(Cluster client) {
        LOCK.lock();
        try {
            OF_CLIENTS.remove(client);
        } finally {
            LOCK.unlock();
        }
    }

    public BlockCache cacheOf(SequenceRef sequence) {
        LOCK.lock();
        try {
            BlockCache known = blocks.get(sequence);
            if (known == null) {
                known = new BlockCache();
                blocks.put(sequence, known);
            }
            return known;
        } finally {
            LOCK.unlock();
        }
    }
}
