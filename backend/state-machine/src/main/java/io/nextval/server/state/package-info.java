/**
 * The replicated state machine of a Raft group.
 *
 * <p>{@link GroupState#apply} takes log entries in order and returns one {@link Answer} for each
 * command. The rest of the server uses this package and {@code value}, {@code view}, {@code
 * estimate}, {@code memory} and {@code snapshot}. The tables are internal: {@code clients}
 * deduplicates retries, {@code sequences} issues numbers, {@code keys} and {@code accounts} record
 * them, {@code catalog} holds nodes, schemas and cross-group transactions, and {@code access} holds
 * users and privileges. None of them depends on this package.
 *
 * <p><b>Determinism.</b> Everything here is a pure function of the state and the entry: no clock,
 * randomness, locale, I/O, identity hash or iteration in hash order. Two nodes that applied the
 * same entries have identical snapshots and gave identical answers. Nodes of two versions apply the
 * same log, and stored logs are replayed, so released behaviour cannot change: new behaviour needs
 * a new command. That includes the texts of answers, whose lengths count against limits. The
 * server's {@code ReplicatedTexts} rewords them for display.
 */
@NullMarked
package io.nextval.server.state;

import io.nextval.server.state.value.Answer;

import org.jspecify.annotations.NullMarked;
