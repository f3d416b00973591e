package io.nextval.server.cluster.directory;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;

import java.util.Map;

/**
 * What an operator is told whose node lost its data directory, or a part of it: how the node is
 * replaced. Stateless.
 */
public final class LostDirectoryMessages {
    private LostDirectoryMessages() {}

    /**
     * The reason why the node does not start.
     *
     * @param config of the node
     * @param nodes where the nodes of the cluster were found last, this one included or not
     * @param what is wrong with the directory
     */
    public static StartupException of(NodeConfig config, Map<String, HostPort> nodes, String what) {
        String others =
                nodes.values().stream()
                        .filter(address -> !address.equals(config.raft()))
                        .findFirst()
                        .map(address -> replacement(config, address))
                        .orElse(
                                "If other nodes remain, replace this node; otherwise restore a"
                                        + " backup into a new cluster. See docs/operating.md");
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data directory "
                        + config.data()
                        + " "
                        + what
                        + "; serving from it, or from a copy or a backup of it, could issue"
                        + " numbers twice. "
                        + others);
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
