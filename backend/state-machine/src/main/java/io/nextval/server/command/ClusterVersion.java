package io.nextval.server.command;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The versions of the log format, one for each release. A node reads the commands of its own
 * version and of all earlier ones. A cluster's version is that of its oldest node.
 */
public final class ClusterVersion {
    /** The version of a node that has not reported one, or of a log that proves none. */
    public static final int UNKNOWN = 0;

    /** Release 0.1.0. Its early build lacks idempotency keys and membership changes. */
    public static final int SECOND = 2;

    public static final int V0_2 = 3;

    /** The first version that is written to the log, see {@link SetClusterVersionCommand}. */
    public static final int V0_3 = 4;

    public static final int V0_4 = 5;

    public static final int V0_5 = 6;

    public static final int V0_10 = 7;

    public static final int CURRENT = V0_10;

    private ClusterVersion() {}

    /**
     * Lists the nodes that block an upgrade, as in {@code node n3 runs an older release}.
     *
     * @param older the versions of those nodes, by node id
     */
    public static String describe(Map<String, Integer> older) {
        return older.entrySet().stream()
                .map(
                        node ->
                                "node "
                                        + node.getKey()
                                        + (node.getValue() == UNKNOWN
                                                ? " has not reported its version"
                                                : " runs an older release"))
                .collect(Collectors.joining(", and "));
    }
}
