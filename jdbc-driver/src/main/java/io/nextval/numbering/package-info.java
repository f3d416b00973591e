/**
 * Numbers and settles the documents that an application's database has committed. Internal: {@code
 * DocumentNumberer} and Hibernate's annotation are its interfaces. {@code
 * docs/internals/numbering.md} has the argument for its guarantee.
 *
 * <p>With numbering after the commit, each table has a {@link Numberer}. Its {@link Search} lists
 * the rows that are due, its {@link NumberingPass} draws and stores their numbers, and its {@link
 * Announcer} calls the listener and settles. {@link KeyColumn} gives each row its idempotency key.
 * They reach the database, the cluster and the clock only through {@link DocumentTable}, {@link
 * Ledger} and {@link Scheduler}, so a simulation can run them. With Hibernate's {@code settle}, the
 * transaction draws, and a {@link Settler} settles.
 *
 * <p>All durable state is in the rows and in the cluster's accounts, so any instance of the
 * application can complete the work of another. No task holds a connection to the database while it
 * waits for the cluster.
 */
@NullMarked
package io.nextval.numbering;

import org.jspecify.annotations.NullMarked;
