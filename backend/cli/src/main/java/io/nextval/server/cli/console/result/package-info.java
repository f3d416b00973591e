/**
 * Formats the rows of a result as a psql-style table, expanded records, CSV or JSON. {@code
 * SqlSession} passes a JDBC result set and the user's {@link Display} settings to {@link
 * ResultPrinter}, which selects the formatter.
 *
 * <p>Programs read the CSV and JSON formats, so they are a stable interface, including NULL,
 * quoting and 64-bit numbers. Both print each row as it arrives; a table buffers thousands of rows
 * to compute its column widths.
 */
@NullMarked
package io.nextval.server.cli.console.result;

import org.jspecify.annotations.NullMarked;
