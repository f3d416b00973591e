/**
 * Produces the result rows of a statement in the driver.
 *
 * <p>{@link Evaluation} takes a compiled plan, its parameters and the {@link Session}. It validates
 * them, draws and sets sequence values, and produces {@link Rows}. Where possible, one request per
 * sequence fetches all values of a result ({@code GrantedRows}); otherwise values are drawn as the
 * rows are read ({@code SteppedRows}). {@code ListedRows} holds a result that a server returned in
 * full.
 *
 * <p>The driver, not the server, holds the session state: schemas, variables and the CURRVAL of
 * each sequence ({@code SessionNumbers}).
 *
 * <p>Two invariants must hold. Rows, and the columns within a row, appear in the order in which
 * their values were drawn. No value is drawn until validation has succeeded.
 */
@NullMarked
package io.nextval.jdbc.rows;

import org.jspecify.annotations.NullMarked;
