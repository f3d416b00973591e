/**
 * Numbers the committed rows of one table. Internal.
 *
 * <p>Each table has a {@link Numberer}. Its {@link Search} lists the rows that are due, its {@link
 * NumberingPass} draws their numbers, {@link Stores} stores them, and its {@link Announcer} calls
 * the listener and settles. {@link KeyColumn} gives each row its idempotency key. They reach the
 * database, the cluster and the clock only through {@code DocumentTable}, {@code Ledger} and {@code
 * Scheduler}, so a simulation can run them.
 */
@NullMarked
package io.nextval.numbering.numberer;

import org.jspecify.annotations.NullMarked;
