/**
 * The coordinator of cross-group transactions (two-phase commit), which the code calls tasks. The
 * catalog's log holds each task and its decision, so any leader of the catalog can complete it.
 *
 * <p>{@code TwoPhaseCommit} has the steps, and {@code TransferCoordinator} those of slot moves and
 * renames. They reach the clock and wait only through a {@code Waiter}, so the simulation runs them
 * unchanged. {@code TwoPhaseCommitCoordinator} gives them a thread.
 *
 * <p>The coordinator exports from its own replica. {@code CheckedExport} completes the copy only
 * after {@code ExportPoll} has found the same bytes at a majority of the voters.
 */
@NullMarked
package io.nextval.server.cluster.transaction;

import org.jspecify.annotations.NullMarked;
