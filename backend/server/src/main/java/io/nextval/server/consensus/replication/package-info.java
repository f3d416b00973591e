/**
 * How nodes talk Raft to each other: Ratis' messages in length-prefixed frames, over one TCP
 * connection for each pair of nodes and direction.
 *
 * <p>Ratis finds it by the name of {@link io.nextval.server.consensus.replication.PeerRpcType}. On
 * a leader, a {@link io.nextval.server.consensus.replication.PipelinedAppender} for each follower
 * sends the entries that it lacks; on a follower, {@link
 * io.nextval.server.consensus.replication.IncomingEntries} hands them to its log and answers.
 *
 * <p>What is dangerous: a yes to entries counts as a copy that survives a loss of power, so it may
 * leave only when all that came before is on the disk. A leader may send too much or twice, which
 * followers recognise, but must not take more as answered than was. All connections share one event
 * loop: whoever blocks it stops every group of the node, and its elections.
 *
 * <p><b>Why it is our own.</b> Ratis brings two transports. With gRPC each message is handed from
 * thread to thread several times, and each entry costs a second request: three quarters of our
 * rate, and most of what the JIT has to compile in the first half minute. Ratis' Netty transport
 * has no TLS, listens on all interfaces whatever address it is given, blocks its event loop while
 * an entry is written, and makes Java objects of what a peer sends. Both serve Ratis'
 * administration, such as removing a group, to whoever reaches the port; ours does not.
 *
 * <p><b>What is on the disk.</b> When a leader repeats entries, Ratis' follower finds them in its
 * memory and says that it has them, though its disk may stand still. And it renames the file with a
 * new vote into place without syncing the directory, so that a loss of power could take the vote
 * back. So a yes to entries waits for the disk here, and a term or a vote for the fsync of its
 * directory.
 *
 * <p><b>Lost leaders.</b> Ratis alone may take two random timeouts to notice one, and then waits
 * for its vote too. So followers are made to stand for election here: at once when the leader's
 * port refuses connections, those with the newest log first, since one that lacks an entry is
 * refused and then waits for seconds; and after two seconds of silence that a majority hears. A
 * leader that has no majority for as long gives up, so that its callers go elsewhere.
 *
 * <p><b>Hung disks.</b> While {@link io.nextval.server.consensus.replication.DiskWatch} finds the
 * disk stalled, this node refuses entries, votes and snapshots, stands in no election, and passes
 * on the groups that it leads ({@link io.nextval.server.consensus.replication.StalledLogs}). To its
 * peers it is down.
 */
@NullMarked
package io.nextval.server.consensus.replication;

import org.jspecify.annotations.NullMarked;
