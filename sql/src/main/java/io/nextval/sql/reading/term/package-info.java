/**
 * Reads the names and numbers of commands and queries alike, and finds the position and the hint
 * for an error in them.
 *
 * <p>Calcite's grammar loses quotes and exact positions, so names are always reread from the input.
 */
@NullMarked
package io.nextval.sql.reading.term;

import org.jspecify.annotations.NullMarked;
