/**
 * What {@code nextval dump} writes: one script that makes a cluster's users, schemas and sequences
 * again. {@link io.nextval.server.cli.backup.ClusterDump} reads the cluster and writes the script,
 * {@link io.nextval.server.cli.backup.Position} says where each sequence goes on, and {@link
 * io.nextval.server.cli.backup.DumpMarks} are the lines by which a reader knows a dump, and a whole
 * one. One thread.
 */
@NullMarked
package io.nextval.server.cli.backup;

import org.jspecify.annotations.NullMarked;
