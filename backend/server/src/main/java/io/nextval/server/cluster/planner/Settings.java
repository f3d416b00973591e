package io.nextval.server.cluster.planner;

/**
 * What the control plane of a node is configured with.
 *
 * @param peer this node's peer id
 * @param replaceVoterNanos how long a voter may be away before a learner replaces it
 * @param patienceNanos how long a group must saturate its leader before it gives slots away
 * @param splits false if a system property has fixed the number of groups
 */
public record Settings(String peer, long replaceVoterNanos, long patienceNanos, boolean splits) {}
