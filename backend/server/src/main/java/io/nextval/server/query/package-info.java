/**
 * Queries about what there is: the views of information_schema, pg_catalog and nextval, a sequence
 * as a table of one row, SHOW, DESCRIBE and EXPLAIN. Start at {@link
 * io.nextval.server.query.CatalogQueries}: a parsed statement, its parameters and a {@code
 * SessionInfo} go in, rows of texts or an SQL error come out.
 *
 * <p>The way of a query: {@code plan} has Calcite resolve names and types and turn it into
 * relational algebra; {@code operator} makes operators of ours of that; the engine reads what the
 * plan scans, on no thread; then the operators run over those rows. Below them are {@code
 * function}, {@code view}, {@code run}, {@code pattern}, {@code time} and {@code value}, each using
 * only those after it.
 *
 * <p>Any user can send any query, so each has a limit on its time, its rows and its memory ({@code
 * QueryLimits}), nothing is compiled at run time, and what a user may not see must not be in the
 * rows that a view gives, whatever the query asks of them.
 *
 * <p>Calcite's own interpreter would compile every filter to a class, which takes time and memory
 * for each new text. Our operators also have PostgreSQL's rules for errors, numbers and NULL, and
 * regular expressions are ours because the JDK's cannot be stopped.
 */
@NullMarked
package io.nextval.server.query;

import org.jspecify.annotations.NullMarked;
