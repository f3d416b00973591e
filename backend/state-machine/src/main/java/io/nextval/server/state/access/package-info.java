/**
 * Users, ownership and privileges, with PostgreSQL's rules and messages.
 *
 * <p>A check takes a {@code Caller} and the {@link Access} of a sequence or schema (its owner and
 * grants), and either passes or gives one of the {@link AccessRefusals}. {@link Users} exists only
 * in the catalog group; other groups know users by id. Ids are never reused, so a leftover grant
 * gives no user access. Password verifiers are part of the state and its snapshots, and must never
 * reach a message or a log line.
 *
 * <p><b>Where checks happen.</b> The group that owns a sequence stores its owner and grants, and
 * checks them when it applies a command. A REVOKE thus has a position in the log, and holds on
 * every node when it returns, with no cache to invalidate. Users and schemas are in the catalog
 * group, which has two consequences:
 *
 * <ul>
 *   <li>The node that proposes a command states who the user is and whether that is a superuser.
 *       Sequencer groups trust this; the catalog checks it again. The node's copy of the catalog
 *       may lag, and stays stale while the node is partitioned.
 *   <li>For CREATE SEQUENCE, the node reads the catalog to check the privilege on the schema. It
 *       sees every REVOKE that returned before the read, but none between the read and the commit.
 * </ul>
 *
 * <p>{@code currval} is checked only when its statement is first compiled, and {@code lastval}
 * never. The driver answers both, and a check would cost a round trip for a number that the client
 * already has.
 */
@NullMarked
package io.nextval.server.state.access;

import io.nextval.server.state.view.Access;

import org.jspecify.annotations.NullMarked;
