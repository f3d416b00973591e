/**
 * The query engine. It answers queries over the system views (information_schema, pg_catalog and
 * nextval) and over a sequence as a one-row table, as well as SHOW, DESCRIBE and EXPLAIN. The entry
 * point is {@link CatalogQueries}: it takes a parsed statement, its parameters and a {@code
 * SessionInfo}, and returns rows or an SQL error.
 *
 * <p>{@code plan} uses Calcite to resolve names and types and to produce relational algebra, which
 * {@code operator} converts to executable operators. The engine then fetches the data that the plan
 * scans, without blocking a thread, and runs the operators over it. The remaining packages are
 * {@code function}, {@code view}, {@code run}, {@code pattern} and {@code value}; each depends only
 * on those after it.
 *
 * <p>Any user can send any query. Every query therefore has limits on time, rows and memory ({@code
 * QueryLimits}), and no code is generated at run time. A view must omit what the user may not see
 * before any part of the query evaluates its rows.
 *
 * <p>Calcite's interpreter is not used, because it compiles every filter to a class, which costs
 * time and memory for each new statement. The operators here also follow PostgreSQL's rules for
 * errors, numbers and NULL.
 */
@NullMarked
package io.nextval.server.query;

import org.jspecify.annotations.NullMarked;
