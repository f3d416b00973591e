/**
 * The entries of a JDBC batch, the runs of them that share a request, and their failures.
 *
 * <p>A statement collects its entries in a {@link StatementBatch}. The connection's {@code
 * BatchRun} executes them.
 */
@NullMarked
package io.nextval.jdbc.batch;

import org.jspecify.annotations.NullMarked;
