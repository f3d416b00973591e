/**
 * The sequences of a group: numbers, definitions, blocks of CACHE, and locks.
 *
 * <p>Commands on one sequence come in by {@link
 * io.nextval.server.state.sequences.SequenceCommands}, those of applications that share it with
 * other databases by {@link io.nextval.server.state.sequences.DatabaseCommands}, and a group's part
 * of a task that concerns several groups by {@link io.nextval.server.state.sequences.TaskSteps}.
 * Out go numbers, refusals in PostgreSQL's words, or that the slot has moved or that a lock is in
 * the way.
 *
 * <p>What is dangerous: a number must never be given out twice. Drivers hand out reserved blocks by
 * themselves, so whatever changes a sequence is told to its client only when no block of before can
 * be good any more, also if the sequence was dropped and made again. An id names one incarnation of
 * a sequence for ever. Additions of 64-bit values can overflow at both ends of a range; {@link
 * io.nextval.server.state.sequences.Sequence} counts steps instead.
 */
@NullMarked
package io.nextval.server.state.sequences;

import org.jspecify.annotations.NullMarked;
