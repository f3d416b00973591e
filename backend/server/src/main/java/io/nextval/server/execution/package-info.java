/**
 * Executes the requests of the binary protocol.
 *
 * <p>{@link Dispatcher} receives every request. A draw goes from the event loop straight to the
 * proposer of its group. SQL text goes to a few parser threads, where the package {@code
 * statements} turns it into a compiled plan for the driver, a log command, or a catalog query.
 * {@link WireProposal} sends the answer; {@link HeldAnswers} delays it while leases of a CACHE
 * sequence are still valid.
 *
 * <p>This package knows the user, but privileges on a sequence are checked when the command is
 * applied, because an earlier check could be out of date. An unknown outcome is never reported as a
 * failure.
 *
 * <p>A compiled plan (a {@code Program}) has the names of sequences, not their ids, so any node can
 * make it from the text alone. Looking up ids would need the state of the groups, and a lagging
 * node would deny a sequence that was just created. The first request goes through the log by name,
 * and its answer carries the id.
 */
@NullMarked
package io.nextval.server.execution;

import org.jspecify.annotations.NullMarked;
