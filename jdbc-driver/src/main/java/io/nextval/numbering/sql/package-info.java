/**
 * A table of documents in plain SQL, for {@code DocumentNumberer} and for Hibernate alike.
 * Internal.
 *
 * <p>A {@link TableDescription} names the table and its columns. {@link SqlTable} reads it, {@link
 * NumberUpdates} stores the numbers, and {@link TableOrigin} asks the server where the table is.
 */
@NullMarked
package io.nextval.numbering.sql;

import org.jspecify.annotations.NullMarked;
