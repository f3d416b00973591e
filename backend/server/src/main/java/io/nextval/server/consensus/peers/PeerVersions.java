package io.nextval.server.consensus.peers;

import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Feature;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Which nodes may be unable to read a {@link Feature} that a group's log does not prove yet. The
 * control plane knows that from the heartbeats and the catalog. Thread-safe.
 */
public final class PeerVersions {
    private volatile IntFunction<Map<String, Integer>> olderThan;

    /** Starts with the other nodes, whose versions are unknown. */
    public PeerVersions(Collection<String> nodes) {
        Map<String, Integer> unknown = new TreeMap<>();
        nodes.forEach(node -> unknown.put(node, ClusterVersion.UNKNOWN));
        olderThan = version -> unknown;
    }

    /** Sets what returns the nodes that may lack a {@link ClusterVersion}, with their own ones. */
    public void update(IntFunction<Map<String, Integer>> source) {
        olderThan = source;
    }

    /** The versions of the nodes that may be unable to read a feature, sorted by node id. */
    public Map<String, Integer> lacking(Feature feature) {
        return new TreeMap<>(olderThan.apply(feature.version()));
    }
}
