/**
 * Describes a table's columns, and converts their values. Internal.
 *
 * <p>A {@link TableDescription} names the table and its columns. {@link DateColumn} reads its dates
 * as days.
 */
@NullMarked
package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.NullMarked;
