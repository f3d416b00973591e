/**
 * The Raft groups of a node, built on Apache Ratis: the replicas, and the state machine that
 * applies their log entries.
 *
 * <p>Open a {@code RaftNode}, create or recover its groups, and submit each {@code Proposal} to a
 * {@code GroupReplica}.
 *
 * <p><b>Invariants.</b> A node may wrongly believe that it is the leader for any length of time,
 * for example after a pause or in a partition. So no request is answered from a leader's memory: an
 * answer exists only once its entry is committed and applied, and a read waits for an entry of its
 * own.
 */
@NullMarked
package io.nextval.server.consensus.raft;

import org.jspecify.annotations.NullMarked;
