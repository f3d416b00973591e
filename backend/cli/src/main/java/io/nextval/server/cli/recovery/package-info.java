/**
 * Implements {@code nextval recover}, which turns a surviving data directory into a single-node
 * cluster. {@link Recovery} replays each Raft group from the survivor with the newest log ({@link
 * Replay}), makes the groups consistent ({@link GroupReconciler}, {@link SlotOwners}, {@link
 * RenameRepair}), advances the sequences, and replaces the contents of the directory.
 *
 * <p>Two things can cause duplicates. First, the old cluster may have issued numbers that no
 * surviving log contains; only the margin protects against those. Second, survivors could restart
 * as the old cluster; their logs are therefore accepted only from retired directories.
 */
@NullMarked
package io.nextval.server.cli.recovery;

import org.jspecify.annotations.NullMarked;
