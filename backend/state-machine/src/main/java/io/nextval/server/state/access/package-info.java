/**
 * Who may do what, by PostgreSQL's rules and in its words.
 *
 * <p>In come a {@link io.nextval.server.state.access.Caller}, who asks, and the {@link
 * io.nextval.server.state.access.Access} of a sequence or schema, which is its owner and its
 * grants. Out goes yes, or one of the {@link io.nextval.server.state.access.AccessRefusals}. {@link
 * io.nextval.server.state.access.Users} has the users themselves, in the catalog group only; other
 * groups know them by their ids.
 *
 * <p>What is dangerous: a node tells with each command who asks, and the groups believe it. The
 * catalog looks again, since it knows who was dropped. An id is never given to another user, so a
 * grant that is left over gives nobody anything. Verifiers of passwords are part of the state and
 * of its snapshots, and must not get into a message or a log line.
 *
 * <p><b>Why here.</b> Owner and grants of a sequence are in the group that owns it, and are checked
 * when a command is applied, not when a node receives it. So a REVOKE has a place in the log, and
 * whatever is asked for later comes after it: it holds on every node when it returns, without a
 * cache that would have to be told. Users, and owners and grants of schemas, are in the catalog
 * group, which brings two limits. The other groups know no users, so the node that passes a command
 * on says whether its user is a superuser; its copy of the catalog may be a moment behind, and on a
 * node that is cut off it stays so. And CREATE SEQUENCE needs a privilege on the schema, for which
 * the node reads the catalog before it passes that on: it knows of every REVOKE that had returned
 * by then, and of none that comes in between.
 *
 * <p>{@code currval} is checked only when its text is used for the first time, and {@code lastval}
 * never: the driver answers both, and to ask each time would cost a round trip for a number that
 * the client has already.
 */
@NullMarked
package io.nextval.server.state.access;

import org.jspecify.annotations.NullMarked;
