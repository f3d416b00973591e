package io.nextval.server.cluster.planner;

/**
 * What the control plane of a node is configured with.
 *
 * @param peer this node's peer id
 * @param replaceVoterNanos how long a voter may be away before a learner replaces it
 * @param regroupNanos how long the number of nodes must be stable before the groups follow it.
 *     Nodes often join or leave one after the other, and a replacement ends at the same size
 * @param regroups false if a system property has fixed the number of groups
 */
public record Settings(String peer, long replaceVoterNanos, long regroupNanos, boolean regroups) {}
