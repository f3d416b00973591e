/**
 * Implements {@code nextval dump}, which writes a SQL script that recreates a cluster's users,
 * schemas and sequences. {@link ClusterDump} reads the cluster and writes the script, {@link
 * io.nextval.server.cli.backup.position.PositionRule} decides where each sequence continues, and
 * {@link DumpMarks} defines the first and last lines, which identify a dump and prove it complete.
 * Single-threaded.
 */
@NullMarked
package io.nextval.server.cli.backup;

import org.jspecify.annotations.NullMarked;
