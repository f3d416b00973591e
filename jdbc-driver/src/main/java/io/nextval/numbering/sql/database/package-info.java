/**
 * Runs transactions on the application's database, and finds out its dialect and the types of a
 * table's columns. Internal.
 *
 * <p>{@link Database} has the SQL that differs between databases. {@link JdbcColumns} describes a
 * table from a user's settings.
 */
@NullMarked
package io.nextval.numbering.sql.database;

import org.jspecify.annotations.NullMarked;
