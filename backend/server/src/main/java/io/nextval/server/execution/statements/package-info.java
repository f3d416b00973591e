/**
 * Turns each kind of SQL statement into a compiled plan, a log command or a query. {@code
 * StatementRouter} parses a statement, and passes it to {@code select}, {@code ddl} or the query
 * engine.
 */
@NullMarked
package io.nextval.server.execution.statements;

import org.jspecify.annotations.NullMarked;
