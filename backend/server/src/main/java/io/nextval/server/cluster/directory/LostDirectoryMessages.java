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
                                "If other nodes are left, replace this one; if none is, load a dump into"
                                        + " a new cluster: docs/operating.md has both");
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data directory "
                        + config.data()
                        + " "
                        + what
                        + "; serving from it could hand out numbers twice, and so could serving from"
                        + " a copy or a backup of the directory. "
                        + others);
    }

    private static String replacement(NodeConfig config, HostPort other) {
        return "Replace the node. Tell the others, in SQL:\n"
                + "    ALTER CLUSTER REMOVE NODE "
                + (config.id().contains("-") ? '"' + config.id() + '"' : config.id())
                + "\nthen start it with an empty directory, and its other settings as before:\n"
                + "    nextval server --id "
                + config.id()
                + " --data NEW_DIRECTORY --raft "
                + config.raft()
                + " --join "
                + other;
    }
}
