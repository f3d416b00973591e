/**
 * The Raft groups of a node, built on Apache Ratis: the replicas, the proposer that batches
 * requests into log entries, and the state machine that applies them.
 *
 * <p>Open a {@code RaftNode}, create or recover its groups, and submit each {@code Proposal} to a
 * {@code GroupReplica}. A proposal has exactly one outcome: applied, with the state machine's
 * answer; refused, and in no log; or unknown.
 *
 * <p>Outside this package, nodes are identified by their node ids. {@code PeerIds} maps those to
 * Ratis' peer ids, and {@code GroupPeers} lists a group's voters and learners.
 *
 * <p><b>Invariants.</b> A node may wrongly believe that it is the leader for any length of time,
 * for example after a pause or in a partition. So no request is answered from a leader's memory: an
 * answer exists only once its entry is committed and applied, and a read waits for an entry of its
 * own. An entry with an unknown outcome may still be committed, so it is never reported as refused.
 * The proposer runs on the event loop of the Raft port, which must not wait for the disk.
 */
@NullMarked
package io.nextval.server.consensus.raft;

import org.jspecify.annotations.NullMarked;
