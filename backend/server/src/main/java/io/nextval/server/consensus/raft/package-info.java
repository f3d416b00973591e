/**
 * The Raft side of a node, on Apache Ratis: its groups, the proposer that turns waiting requests
 * into log entries, and the state machine that applies them.
 *
 * <p>Open {@link io.nextval.server.consensus.raft.RaftNode}, create or recover groups, and hand
 * {@link io.nextval.server.consensus.raft.Proposal}s to a {@link
 * io.nextval.server.consensus.raft.GroupReplica}. Each is answered once: with what the state said
 * when its entry was applied, that it was refused and is in no log, or that nobody knows.
 *
 * <p>Outside of this package nodes go by their ids. {@link
 * io.nextval.server.consensus.raft.PeerIds} tells what Ratis calls them, and {@link
 * io.nextval.server.consensus.raft.GroupPeers} who votes and who learns.
 *
 * <p>What is dangerous: a node that believes to lead may be wrong for as long as it likes (a paused
 * process, a cut network). So nothing is ever answered from the memory of a leader; an answer
 * exists only once its entry is committed and applied, and a read waits for an entry of its own. An
 * entry whose fate is unknown may still be committed later, so it is never reported as refused. The
 * proposer takes its turns on the event loop of the Raft port, which must not wait for the disk.
 */
@NullMarked
package io.nextval.server.consensus.raft;

import org.jspecify.annotations.NullMarked;
