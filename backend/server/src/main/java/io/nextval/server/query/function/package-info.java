/**
 * The SQL functions that a query may call. {@code Functions} is the closed list against which
 * Calcite resolves calls. {@code ScalarFunctions} declares and implements the functions of plain
 * values; {@code PgFunctions}, {@code ObjectNames} and {@code PrivilegeChecks} those that look up
 * sequences, schemas and users; and {@code RowFunction} the table functions in FROM.
 *
 * <p>Almost all functions return NULL for a NULL argument. Lookups see only the data fetched for
 * the execution, so the plan must scan what they need, as given by {@code PgFunctions.scan}. A
 * function that can produce a long string or many rows must check a limit before it produces them.
 */
@NullMarked
package io.nextval.server.query.function;

import org.jspecify.annotations.NullMarked;
