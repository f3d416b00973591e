/**
 * Connections, statements and results, as JDBC wants them.
 *
 * <p>In comes a SQL text; a server tells once what it means, and the driver remembers that as a
 * program. The way of an execution: {@code NextvalStatement} or {@code NextvalPreparedStatement →
 * ProgramRunner}, which makes a {@code NextvalResultSet} of {@link io.nextval.jdbc.rows.Rows}. What
 * both statements share is in {@code StatementBase}. {@code TextRun} executes texts of several
 * statements, {@code BatchRun} batches. {@code StatementSettings} and {@code ParameterSetters} only
 * keep the many small methods of JDBC out of their way. The classes whose names begin with
 * Unsupported refuse what is not served.
 *
 * <p>Each object is for one thread at a time, as in JDBC; only close, abort and cancel may come
 * from others.
 *
 * <p>Dangerous to change: which errors end a connection, since a pool throws it away for them, and
 * when numbers are drawn. A statement that fails for its own mistake must have failed before it
 * draws, or there is a gap.
 */
@NullMarked
package io.nextval.jdbc.connection;

import org.jspecify.annotations.NullMarked;
