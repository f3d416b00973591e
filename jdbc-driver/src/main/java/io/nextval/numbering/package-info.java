/**
 * Numbers and settles the documents that an application's database has committed. Internal: {@code
 * DocumentNumberer} and Hibernate's annotation are its interfaces.
 *
 * <p>Each table has a {@link Numberer}, which reads the rows that are due, draws and stores, and a
 * {@link Settler}, which reads the rows again and settles. All their durable state is in the rows
 * and in the cluster's accounts, so any instance of the application can complete the work of
 * another. Neither holds a connection to the database while it waits for the cluster.
 */
@NullMarked
package io.nextval.numbering;

import org.jspecify.annotations.NullMarked;
