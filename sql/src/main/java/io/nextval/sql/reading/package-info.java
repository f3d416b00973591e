/**
 * Parses a checked {@link io.nextval.sql.text.SourceText} into a {@link
 * io.nextval.sql.statement.Statement}. Only {@link io.nextval.sql.Parser} calls this package. Each
 * reader parses one statement on one thread, and error positions refer to the original input.
 *
 * <p>{@code StatementReader} dispatches on the first keyword. Commands such as CREATE, SET and SHOW
 * have hand-written readers over {@code Tokens}. Queries go to the package {@code query}. Both use
 * {@code term} for names and numbers.
 */
@NullMarked
package io.nextval.sql.reading;

import org.jspecify.annotations.NullMarked;
