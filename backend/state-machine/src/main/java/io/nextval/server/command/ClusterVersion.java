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

    /** The early build of release 0.1.0, which lacks idempotency keys and membership changes. */
    public static final int FIRST = 1;

    /** The later build of release 0.1.0. */
    public static final int SECOND = 2;

    public static final int V0_2 = 3;

    /** The first version that is written to the log, see {@link SetClusterVersionCommand}. */
    public static final int V0_3 = 4;

    public static final int V0_4 = 5;

    public static final int V0_5 = 6;

    public static final int CURRENT = V0_5;

    private ClusterVersion() {}

    /**
     * Lists the nodes that block an upgrade, as in {@code node n3 runs release 0.2.0}.
     *
     * @param older the versions of those nodes, by node id
     */
    public static String describe(Map<String, Integer> older) {
        return older.entrySet().stream()
                .map(node -> "node " + node.getKey() + " " + runs(node.getValue()))
                .collect(Collectors.joining(", and "));
    }

    private static String runs(int version) {
        return switch (version) {
            case FIRST -> "runs release 0.1.0 (an early build)";
            case SECOND -> "runs release 0.1.0";
            case V0_2 -> "runs release 0.2.0";
            case V0_3 -> "runs release 0.3.0";
            case V0_4 -> "runs release 0.4.0";
            default -> "has not reported its version";
        };
    }
}
