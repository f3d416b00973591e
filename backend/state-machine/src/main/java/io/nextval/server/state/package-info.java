/**
 * The replicated state machine of a group.
 *
 * <p>In come log entries, in their order, by {@link io.nextval.server.state.GroupState#apply}. Out
 * go one answer for each command, and the whole state as a snapshot. This package has what the rest
 * of the server sees of it, and the words that its rooms share: {@link
 * io.nextval.server.state.clients} answers a retried request as the first time, {@link
 * io.nextval.server.state.sequences} gives out numbers, {@link io.nextval.server.state.catalog}
 * knows nodes, schemas and tasks, {@link io.nextval.server.state.access} knows who may do what.
 * Nobody else enters the rooms.
 *
 * <p>What is dangerous: everything here is a pure function of (state, entry), with no clock,
 * random, locale, I/O, identity hash or hash-order iteration. Two nodes that applied the same
 * entries have byte-identical snapshots and gave identical answers, down to their texts. Nodes of
 * two versions apply one log side by side, and logs on disks are replayed, so a rule that a
 * released version follows cannot change: what is new comes as a new command.
 */
@NullMarked
package io.nextval.server.state;

import org.jspecify.annotations.NullMarked;
