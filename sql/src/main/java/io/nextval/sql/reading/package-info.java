/**
 * Parses a checked {@link io.nextval.sql.text.SourceText} into a {@link
 * io.nextval.sql.statement.Statement}. Only {@link io.nextval.sql.Parser} calls this package. Each
 * reader parses one statement on one thread, and error positions refer to the original input.
 *
 * <p>{@code StatementReader} dispatches on the first keyword. Commands such as CREATE, SET and SHOW
 * have hand-written readers over {@code Tokens}. Queries go through the generated Calcite grammar:
 * {@code SelectReader} converts those that do not need the query engine, and {@code QueryTree}
 * prepares the others for the engine.
 *
 * <p>Calcite's tree can be far larger than the input, so {@code TreeSize} measures each tree before
 * other code traverses it. Calcite also throws unchecked exceptions, which the Parser catches. The
 * grammar loses quotes and exact positions, so names are always reread from the input.
 */
@NullMarked
package io.nextval.sql.reading;

import org.jspecify.annotations.NullMarked;
