/** Reads a table's indexes, triggers and policies from the database's catalog. Internal. */
@NullMarked
package io.nextval.numbering.sql.catalog;

import org.jspecify.annotations.NullMarked;
