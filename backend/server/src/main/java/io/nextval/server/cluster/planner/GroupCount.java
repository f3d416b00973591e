package io.nextval.server.cluster.planner;

/** How many groups a cluster should have if its operator has not fixed the number. Stateless. */
public final class GroupCount {
    private static final int NODES_MIN = 3;

    /** Every node stores every group, so the idle work grows with the square of this number. */
    private static final int GROUPS_MAX = 16;

    private GroupCount() {}

    /**
     * One group for each node. With fewer than three nodes, one node leads all groups, and the
     * cluster is usually on its way to another size: its groups stay as they are.
     */
    public static int automatic(int nodes, int present) {
        return nodes < NODES_MIN ? present : Math.min(nodes, GROUPS_MAX);
    }
}
