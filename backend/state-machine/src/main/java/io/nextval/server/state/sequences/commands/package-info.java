/**
 * Applies the commands on sequences and on their counters, keys and accounts.
 *
 * <p>{@link SequenceCommands} applies those on one sequence, and {@link DatabaseCommands} those of
 * applications that share a sequence between databases. An answer is a range of numbers, an error
 * in PostgreSQL's wording, or a status that the slot has moved or is locked. {@link DueSummaries}
 * is not replicated: with it, the leader finds the commands that {@link Summarizing} applies.
 */
@NullMarked
package io.nextval.server.state.sequences.commands;

import org.jspecify.annotations.NullMarked;
