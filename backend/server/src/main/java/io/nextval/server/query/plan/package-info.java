/**
 * Converts the syntax tree of a query to relational algebra. {@code Planner} returns a {@code
 * LogicalPlan}, or throws an error with PostgreSQL's wording and the position in the statement.
 *
 * <p>{@code PgForms} and {@code LabelRewriter} first rewrite PostgreSQL-specific syntax into forms
 * that Calcite understands. Calcite then validates the query against Nextval's types, functions and
 * views. Every relation that is not a view is assumed to be a sequence; its existence is checked
 * only when the data is fetched.
 *
 * <p>Calcite cannot be interrupted, and some queries would occupy it for minutes. Every callback
 * from Calcite must therefore check the {@code PlanDeadline}. Calcite's error messages never reach
 * a user unchanged: {@code PlanErrors} maps each of them.
 */
@NullMarked
package io.nextval.server.query.plan;

import org.jspecify.annotations.NullMarked;
