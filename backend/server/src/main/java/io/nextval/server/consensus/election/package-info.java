/**
 * Fast failover: detects a lost leader and decides which voter campaigns. Ratis alone may need two
 * random timeouts to notice the loss, and then also waits for the lost leader's vote.
 *
 * <ul>
 *   <li>If the leader's port refuses connections, a follower campaigns at once ({@code
 *       LeaderExitDetector}). The one with the newest log goes first ({@code
 *       FailoverCandidateSelector}), because a candidate that lacks an entry is refused and then
 *       waits for seconds.
 *   <li>If a quorum has heard from no leader for two seconds, a follower campaigns, also after a
 *       failed election ({@code LeaderSilenceDetector}).
 *   <li>A leader that has had no quorum for two seconds steps down, so that its clients go
 *       elsewhere ({@code CheckQuorum}).
 *   <li>Unreachable voters do not hold up a candidate ({@code VoteRequest}).
 * </ul>
 *
 * <p>These rules change only pre-votes and the timing of elections, so they cannot affect safety.
 * Three classes concern real votes, and can: {@code Votes} decides them, {@code Candidacies} keeps
 * them from racing with this node's own election, and {@code VoteRequest} counts voters with an
 * empty log. {@code docs/internals/raft.md} has the arguments.
 */
@NullMarked
package io.nextval.server.consensus.election;

import org.jspecify.annotations.NullMarked;
