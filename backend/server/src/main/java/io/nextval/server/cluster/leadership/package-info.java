/**
 * Moves the leadership of groups between nodes: to the preferred leader, the leader zone or a less
 * loaded node ({@code LeaderBalancer}, by the rules of {@code LeaderPolicy}), away from a node that
 * is shutting down ({@code LeadershipTransfer}), and away from a node that is partially partitioned
 * ({@code PartialPartition}) or has a slow disk ({@code SlowDisk}).
 *
 * <p>Transfers affect only availability, never safety. A failed transfer stalls its group for
 * seconds, so the target must have caught up; {@code TransferCandidates} also asks it whether it
 * can lead.
 */
@NullMarked
package io.nextval.server.cluster.leadership;

import org.jspecify.annotations.NullMarked;
