/**
 * Implements {@code nextval import}. The {@code source} package reads the sequences and their
 * positions, {@link TargetCluster} runs the statements on the cluster, and {@link Importer} creates
 * or advances each sequence. Single-threaded.
 *
 * <p><b>An import never moves a sequence backward</b>, even while clients use both sides. The
 * target value depends only on the source: its next value plus the margin times the increment. A
 * second run therefore computes the same target and changes nothing. The margin counts values, so a
 * sequence with an increment of 50 stays aligned.
 *
 * <p>The importer advances a sequence by consuming all values up to the target in one request. That
 * is one log entry for any number of values, and concurrent clients can only move the sequence
 * further. Reading the position and then running SETVAL or RESTART would reissue the values that
 * clients took in between. A sequence with CYCLE has no forward direction, so it is an error if one
 * is behind its target. With CACHE, the import waits until the leases of earlier blocks expire.
 */
@NullMarked
package io.nextval.server.cli.importing;

import org.jspecify.annotations.NullMarked;
