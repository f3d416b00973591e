package io.nextval.server.status;

import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.security.tls.CertificateStatus;

import java.util.List;

/**
 * The status that a node reports about itself.
 *
 * @param version the server version
 * @param connections the count of client connections
 * @param diskFree free bytes on the data directory's disk, or -1 if unknown
 * @param diskSize the size of that disk in bytes, or -1 if unknown
 * @param diskOverdue whether an fsync on that disk is overdue
 * @param certificate the state of its TLS files
 * @param groups the node's view of each group, the catalog first
 * @param seconds its activity over the last few minutes, from the last complete second backward
 * @param findings the problems that its consistency check has found
 * @param actions the actions that its planner has found due or blocked
 * @param clients its busiest clients
 */
public record NodeStatus(
        String version,
        long connections,
        long diskFree,
        long diskSize,
        boolean diskOverdue,
        CertificateStatus certificate,
        List<Membership> groups,
        List<ActivitySecond> seconds,
        List<Finding> findings,
        List<ActionStatus> actions,
        List<ClientActivity.Rate> clients) {

    public NodeStatus {
        groups = List.copyOf(groups);
        seconds = List.copyOf(seconds);
        findings = List.copyOf(findings);
        actions = List.copyOf(actions);
        clients = List.copyOf(clients);
    }

    /**
     * A node's view of one group.
     *
     * @param leader the recently active leader, or empty if there is none
     * @param numbersPerSecond the rate at which this node issues numbers as leader
     * @param followers the group's other nodes; empty unless this node is the leader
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
     * A follower or learner, as the group's leader sees it.
     *
     * @param heard whether the leader heard from it recently
     * @param behind the committed entries that it does not know to be committed, or -1 if unknown
     * @param behindSeconds the age of the oldest such entry
     */
    public record Follower(String node, boolean heard, long behind, long behindSeconds) {}

    /** Returns the node's current throughput and latency. */
    public Rates now() {
        return Rates.of(seconds);
    }
}
