/**
 * The JDBC connections and statements.
 *
 * <p>A server compiles each SQL string once, and the driver caches the compiled plan ({@link
 * io.nextval.wire.Program}). {@link NextvalStatement} and {@link NextvalPreparedStatement} share
 * {@code StatementBase} and pass the plan to {@code ProgramRunner}, which returns a result set over
 * {@link io.nextval.jdbc.rows.Rows}. {@code TextRun} executes multi-statement strings, and {@code
 * BatchRun} executes batches. {@code StatementSettings} and {@code ParameterSetters} hold JDBC's
 * many small accessors. {@code UnsupportedConnection} rejects the methods that the driver does not
 * support.
 *
 * <p>As usual in JDBC, one thread at a time uses each object. Other threads may only call {@code
 * close}, {@code abort} and {@code cancel}.
 *
 * <p>Take care when changing which errors close a connection, because a pool then discards it, and
 * when values are drawn. An invalid statement must fail before it draws a value, or it leaves a
 * gap.
 */
@NullMarked
package io.nextval.jdbc.connection;

import org.jspecify.annotations.NullMarked;
