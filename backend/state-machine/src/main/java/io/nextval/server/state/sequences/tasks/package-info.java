/**
 * A sequencer group's part of a cross-group transaction: a statement on several sequences, a rename
 * or a slot move.
 *
 * <p>{@link TaskSteps} prepares and finishes it. A transfer exports frozen sequences with {@link
 * TransferWriter}, and the receiving group installs them. {@link OfflineTransfers} does the same
 * for a recovery.
 */
@NullMarked
package io.nextval.server.state.sequences.tasks;

import org.jspecify.annotations.NullMarked;
