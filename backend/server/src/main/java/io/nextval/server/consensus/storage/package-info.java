/**
 * The files of one Raft group: its snapshots, its log segments and the directory that holds them.
 * {@code SnapshotSaver} writes snapshots, and {@code GroupDirectory} repairs what a crash has left
 * before Ratis opens the group.
 */
@NullMarked
package io.nextval.server.consensus.storage;

import org.jspecify.annotations.NullMarked;
