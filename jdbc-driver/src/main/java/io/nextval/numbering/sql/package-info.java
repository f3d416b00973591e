/**
 * A table of documents in plain SQL, for {@code DocumentNumberer} and for Hibernate alike.
 * Internal.
 *
 * <p>A {@link TableDescription} names the table and its columns; {@link JdbcColumns} makes one from
 * a user's settings. {@link SqlTable} is the table as the numbering sees it. It finds the due rows
 * with {@link DueSearch}, reads rows with {@link RowQueries} and their days with {@link
 * DateColumn}, and stores the numbers with {@link NumberUpdates}. {@link TableChecks} tells whether
 * the database enforces the rules of the numbering.
 */
@NullMarked
package io.nextval.numbering.sql;

import org.jspecify.annotations.NullMarked;
