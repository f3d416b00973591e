/**
 * Handles text that users supply. {@code TextFile} reads files in UTF-8, UTF-16 or a specified
 * encoding, and {@code NearestName} suggests corrections for mistyped names. {@code TextTable} and
 * {@code CsvStyle} write tables and CSV.
 */
@NullMarked
package io.nextval.server.text;

import org.jspecify.annotations.NullMarked;
