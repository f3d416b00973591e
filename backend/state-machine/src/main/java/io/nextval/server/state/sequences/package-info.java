/**
 * The sequences of a group: positions, definitions, CACHE leases and locks.
 *
 * <p>{@link SequenceCommands} applies commands on one sequence, {@link DatabaseCommands} those of
 * applications that share a sequence between databases, and {@link TaskSteps} the group's part of a
 * cross-group transaction. An answer is a range of numbers, an error in PostgreSQL's wording, or a
 * status that the slot has moved or is locked.
 *
 * <p>A number must never be issued twice. Drivers issue leased blocks on their own, so a change to
 * a sequence is acknowledged only after all earlier leases have expired, even if the sequence was
 * dropped and recreated. An id identifies one incarnation of a sequence for ever. 64-bit additions
 * can overflow at both ends of a range, so {@link Sequence} counts steps instead.
 */
@NullMarked
package io.nextval.server.state.sequences;

import org.jspecify.annotations.NullMarked;
