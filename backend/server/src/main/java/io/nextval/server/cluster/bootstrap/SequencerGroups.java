package io.nextval.server.cluster.bootstrap;

import java.util.List;

/**
 * How many groups a new cluster spreads its sequences over. Any thread.
 *
 * <p>Each group has a log of its own, and each entry of one costs processor time on all nodes,
 * however few requests are in it. Groups are worth that where their leaders have processors of
 * their own. Where all nodes share few, as those of {@code demo} may, there is nothing to spread
 * the load over, and callers of many sequences get twice as many numbers from one.
 */
public final class SequencerGroups {
    private static final int GROUPS_MIN = 3;
    private static final int PROCESSORS_OF_A_LEADER = 2;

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
        int groups = Math.max(1, processors / PROCESSORS_OF_A_LEADER);
        return nodes == 1 || groups >= usual(nodes)
                ? List.of()
                : List.of("-D" + PROPERTY + "=" + groups);
    }
}
