/**
 * The node's disk as Raft needs it. {@code Fsync} and {@code DurableVotes} make files and votes
 * survive a power loss, and {@code DiskWatch} detects a disk that is slow, hangs or fails.
 */
@NullMarked
package io.nextval.server.consensus.disk;

import org.jspecify.annotations.NullMarked;
