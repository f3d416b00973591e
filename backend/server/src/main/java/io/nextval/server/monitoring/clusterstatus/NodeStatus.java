package io.nextval.server.monitoring.clusterstatus;

import java.util.List;

/**
 * What a node says of itself at one moment.
 *
 * @param version of its program
 * @param connections clients that are connected
 * @param diskFree bytes that are left on the disk of its data directory, -1 if not known
 * @param diskSize bytes of that disk, -1 if not known
 * @param diskOverdue whether an fsync on that disk is overdue
 * @param certificateEnds when its certificate ends, in seconds since 1970; 0 without TLS
 * @param certificateBegan when that one began to be valid, likewise
 * @param groups its part in each group, the catalog first
 * @param seconds what it did for callers, from the last full second back to its start, some minutes
 *     at most
 */
public record NodeStatus(
        String version,
        long connections,
        long diskFree,
        long diskSize,
        boolean diskOverdue,
        long certificateEnds,
        long certificateBegan,
        List<Membership> groups,
        List<ActivitySecond> seconds) {

    public NodeStatus {
        groups = List.copyOf(groups);
        seconds = List.copyOf(seconds);
    }

    /**
     * A node's part in a group.
     *
     * @param leader the node that leads the group and was heard of lately, empty if there is none
     * @param numbersPerSecond that this node hands out as its leader
     * @param followers the other nodes of the group; only if this one leads it
     */
    public record Membership(
            int group,
            String leader,
            long term,
            double numbersPerSecond,
            List<Follower> followers) {
        public Membership {
            followers = List.copyOf(followers);
        }
    }

    /**
     * A node that gets a group's log, as the group's leader sees it.
     *
     * @param heard whether it was heard of lately
     * @param behind how many committed entries it does not know to be so, -1 if not known
     * @param behindSeconds for how long there have been such entries
     */
    public record Follower(String node, boolean heard, long behind, long behindSeconds) {}

    /** What it does at the moment. */
    public Rates now() {
        return Rates.of(seconds);
    }
}
