/**
 * A table of documents in plain SQL, for {@code DocumentNumberer} and for Hibernate alike.
 * Internal.
 *
 * <p>{@link SqlTable} is the table as the numbering sees it. It finds the due rows with {@link
 * DueSearch}, reads rows with {@link RowQueries}, and stores the numbers with {@link
 * NumberUpdates}. {@link TableChecks} tells whether the database enforces the rules of the
 * numbering. They build on the packages {@code columns}, {@code database} and {@code catalog}.
 */
@NullMarked
package io.nextval.numbering.sql;

import org.jspecify.annotations.NullMarked;
