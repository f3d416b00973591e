/**
 * The syntax tree: one record per kind of statement, with names case-folded and defaults not filled
 * in.
 *
 * <p>{@link io.nextval.sql.Parser} creates the records, and the server creates some in order to
 * print SQL. A new kind needs a reader, a case in {@link io.nextval.sql.statement.StatementText}
 * and a case in the server's planner. The compiler does not detect a missing case.
 *
 * <p>There are two kinds of query. A {@link Select} holds expressions that do not need the query
 * engine, and is the only query that can draw sequence values. A {@link Query} holds SQL text for
 * the query engine.
 *
 * <p>The records accept any name and number. Only parsed statements are known to be within the
 * limits and to match their SQL text. {@link Password} hides its value in {@code toString}, but not
 * in {@code toSql}.
 */
@NullMarked
package io.nextval.sql.statement;

import org.jspecify.annotations.NullMarked;
