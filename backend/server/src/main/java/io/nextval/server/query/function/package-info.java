/**
 * The functions that a query may call: a closed list, {@code Functions}, by which Calcite resolves
 * them. {@code ScalarFunctions} computes those over values, {@code PgFunctions}, {@code
 * ObjectNames} and {@code PrivilegeChecks} those that look into the catalog, {@code RowFunction}
 * those that stand after FROM.
 *
 * <p>Nearly all give NULL for a NULL. Those that look into the catalog see what was read for the
 * run, so a plan has to scan what they need: {@code PgFunctions.scan} says what that is. A function
 * that can make a long text or many rows needs a limit before it makes them.
 */
@NullMarked
package io.nextval.server.query.function;

import org.jspecify.annotations.NullMarked;
