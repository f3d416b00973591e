package io.nextval.server.consensus.raft;

import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Feature;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@link ClusterVersion} that each other node last reported. It decides which commands may be
 * proposed until a group's log has the version. The control plane keeps it up to date. Thread-safe.
 */
public final class PeerVersions {
    private volatile Map<String, Integer> byNode;

    /** Starts with these nodes, whose versions are unknown. */
    public PeerVersions(Collection<String> nodes) {
        Map<String, Integer> unknown = new HashMap<>();
        nodes.forEach(node -> unknown.put(node, ClusterVersion.UNKNOWN));
        byNode = unknown;
    }

    /** Replaces the nodes and their versions. The caller must not modify the map afterwards. */
    public void update(Map<String, Integer> versions) {
        byNode = versions;
    }

    /** The versions of the nodes that may be unable to read a feature, sorted by node id. */
    Map<String, Integer> lacking(Feature feature) {
        Map<String, Integer> older = new TreeMap<>(byNode);
        older.values().removeIf(version -> version >= feature.version());
        return older;
    }
}
