/**
 * Parses and prints Nextval's SQL for the server. All classes are immutable or stateless, and
 * thread-safe.
 *
 * <p>{@link Parser#read} accepts untrusted input. It returns a {@link
 * io.nextval.sql.statement.Statement} or throws a {@code SqlException} with a SQLSTATE, a position
 * and often a hint; it throws nothing else.
 *
 * <p>The package {@code text} tokenizes and checks the input, and {@code reading} parses it into
 * one of the records in {@code statement}, which can print itself as canonical SQL. The package
 * {@code model} describes a sequence, and knows neither statements nor the parser.
 *
 * <p>The SQL of a statement about a user can contain a password and must not be displayed or
 * logged. A short statement can cause much work; {@code SqlLimits} lists the limits. The API
 * exposes no Calcite types except the tree that {@link Parser#queryTree} returns.
 *
 * <p><b>Why Calcite parses queries but not commands.</b> Tools send arbitrary SELECTs over the
 * system views, which requires a full grammar and a planner. Commands have no expressions, but
 * accept the options of a dozen vendors in any order. Calcite's grammar has one token of lookahead,
 * so it cannot distinguish {@code RESTART} from a name, and its syntax errors list every token that
 * it would have accepted. Also, a process that only creates a sequence does not need to load
 * Calcite.
 */
@NullMarked
package io.nextval.sql;

import org.jspecify.annotations.NullMarked;
