/**
 * The rows of a result as text: a table as psql prints it, a block for each row, CSV or JSON.
 * {@code SqlSession} gives a JDBC result set and the {@code Display} that the person has chosen;
 * {@code ResultPrinter} picks the class that prints it.
 *
 * <p>CSV and JSON are read by programs, so their form is a promise, also for NULL, quotes and
 * numbers of 64 bits. They print each row as it comes; a table keeps thousands to find the width of
 * its columns.
 */
@NullMarked
package io.nextval.server.cli.console.result;

import org.jspecify.annotations.NullMarked;
