/**
 * Numbers and settles the documents that an application's database has committed. Internal: {@code
 * DocumentNumberer} and Hibernate's annotation are its interfaces. {@code
 * docs/internals/numbering.md} has the argument for its guarantee.
 *
 * <p>This package has the types that all parts share, such as {@link Document} and {@link
 * DocumentTable}. {@code numberer} numbers one table, {@code ledger} reaches the cluster, {@code
 * sql} reaches the database, and {@code workers} has the threads.
 *
 * <p>All durable state is in the rows and in the cluster's accounts, so any instance of the
 * application can complete the work of another. No task holds a connection to the database while it
 * waits for the cluster.
 */
@NullMarked
package io.nextval.numbering;

import org.jspecify.annotations.NullMarked;
