/**
 * From the tree of a query to relational algebra. {@code Planner} takes what the parser made and
 * gives a {@code LogicalPlan}, or an error in PostgreSQL's words with its place.
 *
 * <p>What only PostgreSQL has is first written as what Calcite understands ({@code PgForms}, {@code
 * LabelRewriter}); then Calcite validates with our types, functions and views. It takes every name
 * that is no view for a sequence: whether there is one is known only when the rows are read.
 *
 * <p>Calcite cannot be told to stop, and some queries would keep it busy for minutes. So whatever
 * it calls of ours looks at the {@code PlanDeadline}; a new hook must do so too. Calcite's own
 * messages never reach a user as they are: {@code PlanErrors} has a row for each.
 */
@NullMarked
package io.nextval.server.query.plan;

import org.jspecify.annotations.NullMarked;
