/**
 * Queries that the wrapping driver runs on the application's database: the position of a local
 * sequence, the sequence that belongs to a column, the set-returning functions, and the columns
 * that the database fills from a listed sequence. They run on the connection of the database's
 * driver, not on the application's proxy.
 *
 * <p>In PostgreSQL a failed query aborts the transaction. So a query that runs in the middle of the
 * application's work needs a savepoint, or must be unable to fail, except through an error in the
 * application's own statement. A query that runs while connecting must not prevent the connection:
 * if it fails or is slow, the driver goes on without the result.
 */
@NullMarked
package io.nextval.routing.database;

import org.jspecify.annotations.NullMarked;
