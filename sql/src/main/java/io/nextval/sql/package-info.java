/**
 * Nextval's SQL, for the server: texts become statements, and statements texts.
 *
 * <p>In: any text, also one that somebody wrote to do harm. {@link io.nextval.sql.Parser#read}
 * gives what it means as a {@link io.nextval.sql.statement.Statement}, or throws a {@link
 * io.nextval.sql.SqlException} with a SQLSTATE, the place and often a hint; nothing else. {@link
 * io.nextval.sql.StatementText} writes the canonical text, which means the same. Names, options of
 * sequences and types are here too, since all of the server speaks of them.
 *
 * <p>The way of a text: {@code text} cuts and checks it, {@code reading} makes the statement, which
 * is one of those in {@code statement}.
 *
 * <p>What is dangerous: the text of a statement about a user holds the password, so it must not be
 * shown or logged. A short text may mean much work; each limit is in {@link
 * io.nextval.sql.SqlLimits}. Types of Calcite stay behind this package, but for the tree that
 * {@link io.nextval.sql.Parser#queryTree} gives.
 *
 * <p>All is immutable or a pure function, usable from any thread.
 *
 * <p><b>Why Calcite for queries, and not for commands.</b> Tools send any SELECT to the catalog,
 * which takes a whole grammar and a planner for its trees. Commands have no expressions, but a
 * dozen vendors' spellings in any order. Calcite's grammar looks one token ahead: it cannot tell
 * {@code RESTART} from a name, and it answers a wrong word with everything that it would have
 * taken. And a process that only creates a sequence need not load it.
 */
@NullMarked
package io.nextval.sql;

import org.jspecify.annotations.NullMarked;
