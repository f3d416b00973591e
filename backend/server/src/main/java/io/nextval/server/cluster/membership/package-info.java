/**
 * Decides which nodes vote in which group, and carries out those changes. The catalog lists the
 * nodes of the cluster, and every node has a replica of every group, as voter or learner.
 *
 * <p>{@code GroupLayout} and {@code VoterReplacement} are pure functions that return the next Raft
 * configuration. {@code MembershipController} applies it on the group's leader, and {@code
 * NodeRemovalPlan} simulates the steps to check a removal in advance. {@code GroupFailureCheck}
 * stops a node that has lost one of its groups.
 */
@NullMarked
package io.nextval.server.cluster.membership;

import org.jspecify.annotations.NullMarked;
