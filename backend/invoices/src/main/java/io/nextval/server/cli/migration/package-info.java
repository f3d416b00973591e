/**
 * Reads what earlier releases have stored, where only commands need that.
 *
 * <p>Releases up to 0.8.0 numbered a table without a key column under an <i>inferred key</i>, which
 * joins a name for the table with the row's id. {@link KeylessDraws} finds the rows that have drawn
 * under such keys, for {@code nextval attach}. {@link TableKeys} rebuilds the keys for a restore,
 * and {@link TableNames} derives the names.
 */
@NullMarked
package io.nextval.server.cli.migration;

import org.jspecify.annotations.NullMarked;
