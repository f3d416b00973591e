/**
 * The data directory of a node. {@code DataDirectory} locks it and stores the {@code NodeIdentity}.
 * {@code PeerLogs} and {@code StartCount} hold the evidence by which a stale copy is detected.
 * {@code SnapshotScheduler} bounds the size of the logs, and {@code StoppedNode} opens the
 * directory offline for {@code nextval recover}.
 *
 * <p>A directory belongs to one node of one cluster, and to one process at a time. Identity files
 * are replaced atomically and fsynced, so a crash leaves the old version or the new one.
 */
@NullMarked
package io.nextval.server.cluster.directory;

import org.jspecify.annotations.NullMarked;
