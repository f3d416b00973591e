/**
 * Handles text that users supply. {@code TextFile} opens files, and {@code NearestName} suggests
 * corrections for mistyped names. {@code TextTable} and {@code CsvStyle} write tables and CSV.
 */
@NullMarked
package io.nextval.server.text;

import org.jspecify.annotations.NullMarked;
