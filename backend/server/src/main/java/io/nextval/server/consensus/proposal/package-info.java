/**
 * Commands on their way into a group's log. The {@code Proposer} of a leader batches each {@code
 * Proposal} into a log entry. Its {@code LeaderBlocks} add the commands that take and return the
 * blocks of ordered sequences.
 *
 * <p>A proposal has exactly one outcome: applied, with the state machine's answer; refused, and in
 * no log; or unknown. An entry with an unknown outcome may still be committed, so it is never
 * reported as refused. The proposer runs on the event loop of the Raft port, which must not wait
 * for the disk.
 */
@NullMarked
package io.nextval.server.consensus.proposal;

import org.jspecify.annotations.NullMarked;
