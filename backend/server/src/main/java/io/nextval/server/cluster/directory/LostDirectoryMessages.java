package io.nextval.server.cluster.directory;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;

import java.util.Map;
import java.util.UUID;

/**
 * Builds the error for a data directory that is lost, incomplete or stale, with instructions for
 * replacing the node. Stateless.
 */
public final class LostDirectoryMessages {
    private LostDirectoryMessages() {}

    /**
     * Returns the error that stops the node.
     *
     * @param nodes the last known addresses of the cluster's nodes; may include this node
     * @param problem what is wrong with the directory, as a predicate such as "is empty"
     */
    public static StartupException of(
            NodeConfig config, Map<String, HostPort> nodes, String problem) {
        String remedy =
                nodes.values().stream()
                        .filter(address -> !address.equals(config.raft()))
                        .findFirst()
                        .map(address -> replacement(config, address))
                        .orElse(
                                "If other nodes remain, replace this node; otherwise restore a"
                                        + " backup into a new cluster. See docs/incidents/README.md");
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data directory "
                        + config.data()
                        + " "
                        + problem
                        + "; serving from it, or from a copy or a backup of it, could issue"
                        + " numbers twice. "
                        + remedy);
    }

    /**
     * Returns the error that stops a single node which another cluster lists as a member.
     *
     * @param member the name and address of a node of that cluster
     */
    public static StartupException foundedBeside(
            NodeConfig config, Map<String, HostPort> member, UUID cluster) {
        Map.Entry<String, HostPort> other = member.entrySet().iterator().next();
        return new StartupException(
                StartupException.EXIT_DATA,
                "node "
                        + other.getKey()
                        + " at "
                        + other.getValue()
                        + " lists node "
                        + config.id()
                        + " as a member of cluster "
                        + cluster
                        + ", but the data directory "
                        + config.data()
                        + " does not belong to that cluster; a second cluster could issue numbers twice. If that cluster is abandoned, stop its nodes and start this one again. Otherwise this node has lost its directory: if the directory still exists, correct --data. "
                        + replacement(config, other.getValue())
                                .replaceFirst("^Replace", "If not, replace"));
    }

    private static String replacement(NodeConfig config, HostPort other) {
        return "Replace the node. Run this statement on another node:\n"
                + "    ALTER CLUSTER REMOVE NODE "
                + (config.id().contains("-") ? '"' + config.id() + '"' : config.id())
                + "\nThen start this node with an empty directory and its other settings"
                + " unchanged:\n"
                + "    nextval server --id "
                + config.id()
                + " --data NEW_DIRECTORY --raft "
                + config.raft()
                + " --join "
                + other;
    }
}
