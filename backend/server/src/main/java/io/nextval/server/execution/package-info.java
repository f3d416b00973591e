/**
 * What stands between the wire and the log. {@code Dispatcher} takes each request: draws of numbers
 * go from the event loop straight to the proposer of their group, texts to a few threads that
 * parse.
 *
 * <p>A text becomes a program that its driver runs from then on ({@code ProgramPlanner}), a command
 * for the log ({@code CommandPlanner}), or a query of the catalog ({@code QueryLimiter}). The
 * answer goes back by {@code WireProposal}, or by {@code HeldAnswers} where blocks of a sequence
 * with CACHE have to run out first.
 *
 * <p>Here it is known who asks, but what a user may do to a sequence is decided where the command
 * is applied: any check before that can be out of date. An outcome that is not known must stay
 * unknown: {@code FailureFrames} never makes a no of it.
 *
 * <p>A program names sequences and has no ids, so any node can make it from the text alone. To look
 * up ids, a node would need the groups' state, and one that lags would say "does not exist" of a
 * sequence that was just created. The first request goes by name through the log, and its answer
 * brings the id.
 */
@NullMarked
package io.nextval.server.execution;

import org.jspecify.annotations.NullMarked;
