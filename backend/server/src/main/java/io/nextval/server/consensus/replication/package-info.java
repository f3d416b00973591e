/**
 * Log replication: the RPC implementation that Ratis loads through {@code PeerRpcType}. On a
 * leader, one {@code PipelinedAppender} per follower sends the entries that the follower lacks. On
 * a follower, {@code IncomingEntries} appends them to the log and replies. {@code PeerService}
 * connects both to the {@code transport} and {@code election} packages.
 *
 * <p><b>Invariants.</b> An acknowledgement counts as a copy that survives a power loss, so it may
 * be sent only after all preceding entries are fsynced. A leader may send too much or send twice,
 * which followers detect, but it must never count more as acknowledged than was.
 *
 * <p><b>Durability.</b> Ratis has two gaps. When a leader resends entries, a follower finds them in
 * memory and acknowledges them, although its disk may be stalled. And Ratis renames the file with a
 * new vote into place without an fsync of the directory, so a power loss could undo the vote. Here
 * an acknowledgement waits for the log's fsync, and a term or a vote for the directory's.
 *
 * <p><b>Stalled disks.</b> While {@code DiskWatch} finds the disk stalled, the node refuses
 * entries, votes and snapshots, does not campaign, and gives up its leaderships ({@code
 * StalledLogs}). Its peers treat it as down.
 */
@NullMarked
package io.nextval.server.consensus.replication;

import org.jspecify.annotations.NullMarked;
