/**
 * The state of group 0, the {@link Catalog}: nodes, the slot map, schemas and tasks. Other threads
 * read it through immutable lists.
 *
 * <p>A task is a cross-group transaction, such as DROP SCHEMA. The {@link TaskQueue} runs one at a
 * time, as a two-phase commit in five steps:
 *
 * <ol>
 *   <li>BeginTask, in the catalog's log, queues it under the client's request id.
 *   <li>PrepareTask, in each group's log, locks the names and reports what exists, as a {@code
 *       TaskFinding}.
 *   <li>DecideTask, in the catalog's log, commits or aborts it, by {@link TaskDecision}.
 *   <li>FinishTask, in each group's log, applies the decision and releases the locks.
 *   <li>CompleteTask, in the catalog's log, records the outcome, and the client is answered. The
 *       client of an aborted rename is answered earlier if a group cannot finish.
 * </ol>
 *
 * <p>All durable state is in the logs; the catalog's leader only proposes the next step. Any node
 * may repeat a step at any later time, so a step is ignored unless the task is waiting for exactly
 * that one, and a decision is never made twice. Ids of schemas and tasks are never reused. Tasks
 * run in the order of their ids, so a group remembers only the last one that it finished.
 *
 * <p>A lock covers a name even if no sequence has it, so "does not exist" also stays true until the
 * end. Draws pass the locks of GRANT and REVOKE. Locks never time out: while the catalog has no
 * quorum, whatever they cover waits. Each group reports how much longer its CACHE leases last, and
 * the catalog holds the outcome for the longest of these durations after its decision. The log
 * times of two groups are never compared.
 */
@NullMarked
package io.nextval.server.state.catalog;

import org.jspecify.annotations.NullMarked;
