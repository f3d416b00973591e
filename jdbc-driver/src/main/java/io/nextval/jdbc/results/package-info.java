/**
 * The JDBC result set and its metadata.
 *
 * <p>{@link NextvalResultSet} reads {@link io.nextval.jdbc.rows.Rows} forward, and knows its
 * statement as a {@link ResultOwner}. The {@code Unsupported…} classes reject scrolling and
 * updates.
 */
@NullMarked
package io.nextval.jdbc.results;

import org.jspecify.annotations.NullMarked;
