package io.nextval.server.cluster.bootstrap;

import java.util.List;

/**
 * How many sequencer groups a new cluster starts with. Thread-safe.
 *
 * <p>Each group has its own log, and each entry costs processor time on all nodes, however few
 * requests it holds. So a cluster starts with one group, and the planner adds more when they help.
 */
public final class SequencerGroups {

    /** Sets the number at the first start of a cluster; must be the same on all its nodes. */
    private static final String PROPERTY = "nextval.raft.groups";

    private SequencerGroups() {}

    /** Whether the system property is set, so that the cluster adds no groups by itself. */
    public static boolean isConfigured() {
        return Integer.getInteger(PROPERTY) != null;
    }

    /** The number of groups that this node requests, the catalog included. */
    public static int wanted() {
        return 1 + Math.max(1, Integer.getInteger(PROPERTY, 1));
    }

    /**
     * The groups that all initial nodes create, the catalog included: the most that any asks for.
     *
     * @param ofPeers what the others ask for or have
     */
    static int agreed(List<Integer> ofPeers) {
        return ofPeers.stream().reduce(wanted(), Math::max);
    }
}
