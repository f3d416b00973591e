/**
 * Finds where a sequence can continue, from the ids that the application's databases have stored.
 *
 * <p>An id file names the columns. {@link io.nextval.server.cli.ids.IdColumns} reads their extreme
 * ids and the ends of the ranges that the databases hold, and {@link
 * io.nextval.server.cli.ids.IdRule} turns those into a position.
 */
@NullMarked
package io.nextval.server.cli.ids;

import org.jspecify.annotations.NullMarked;
