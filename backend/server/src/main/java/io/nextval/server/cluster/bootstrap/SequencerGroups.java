package io.nextval.server.cluster.bootstrap;

import java.util.List;

/**
 * How many groups a new cluster spreads its sequences over. Thread-safe.
 *
 * <p>Each group has its own log, and each entry costs processor time on all nodes, however few
 * requests it holds. More groups pay off only if their leaders have processors of their own. If all
 * nodes share a few processors, as those of {@code demo} may, there is nothing to spread the load
 * over, and a single group gives callers of many sequences twice the throughput.
 */
public final class SequencerGroups {
    private static final int GROUPS_MIN = 3;
    private static final int PROCESSORS_PER_LEADER = 2;

    /** Sets the number at the first start of a cluster; must be the same on all its nodes. */
    private static final String PROPERTY = "nextval.raft.groups";

    private SequencerGroups() {}

    /** Whether the system property is set, so that the groups do not follow the nodes. */
    public static boolean isConfigured() {
        return Integer.getInteger(PROPERTY) != null;
    }

    static int of(int nodes) {
        return Math.max(1, Integer.getInteger(PROPERTY, usual(nodes)));
    }

    private static int usual(int nodes) {
        return Math.max(GROUPS_MIN, nodes);
    }

    /** Options for the JVMs of a cluster whose nodes all share so many processors. */
    public static List<String> optionsOnOneMachine(int nodes, int processors) {
        int groups = Math.max(1, processors / PROCESSORS_PER_LEADER);
        return nodes == 1 || groups >= usual(nodes)
                ? List.of()
                : List.of("-D" + PROPERTY + "=" + groups);
    }
}
