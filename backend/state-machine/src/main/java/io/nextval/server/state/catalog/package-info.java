/**
 * What the whole cluster agrees on: nodes, the slot map, schemas and tasks. Only group 0 has any.
 *
 * <p>Commands come in by {@link io.nextval.server.state.catalog.Catalog}. A task is a statement
 * that concerns several groups, such as DROP SCHEMA. The {@link
 * io.nextval.server.state.catalog.TaskQueue} gives one after the other its turn; a node asks the
 * groups what they find, the catalog decides on that by {@link
 * io.nextval.server.state.catalog.Verdict}, the groups carry it out, and then the client is told
 * the outcome.
 *
 * <p>What is dangerous: each step may be proposed again, by another node, at any later time, so
 * each is ignored unless the task waits for just that one. A decision is never made twice. Schemas
 * and tasks have numbers that are never used again, for groups remember them. What is read here by
 * other threads is published as immutable lists.
 *
 * <p><b>The way of a task</b>, all or nothing, in five entries one after the other:
 *
 * <ol>
 *   <li>BeginTask, in the catalog's log, queues it under the client's ticket.
 *   <li>PrepareTask, in each group's, locks the names, and says what there is of them.
 *   <li>DecideTask, in the catalog's, decides once and for all.
 *   <li>FinishTask, in each group's, carries it out, or does not, and unlocks.
 *   <li>CompleteTask, in the catalog's, records the outcome; the client is answered.
 * </ol>
 *
 * <p>All that must survive is in the logs: the catalog's leader only asks for the next step. Tasks
 * have their turns in the order of their numbers, so a group needs to remember only the last one
 * that it finished. A lock covers names, not only sequences, so that "does not exist" stays true
 * until the end as well; draws pass the lock of GRANT and REVOKE, which do not change what there is
 * to draw. Locks do not end by time: while the catalog has no majority they stay, and what they
 * cover waits. Each group says for how much longer its blocks of CACHE are valid, and the catalog
 * holds the outcome for the longest of these times after its decision, so the log times of two
 * groups are never compared.
 */
@NullMarked
package io.nextval.server.state.catalog;

import org.jspecify.annotations.NullMarked;
