/**
 * Converts relational algebra to executable operators. {@code PlanBuilder} builds the operator tree
 * and records which data it needs, {@code Scalars} does the same for expressions, and {@code
 * Subqueries} for subqueries in expressions.
 *
 * <p>Operators are immutable and shared by concurrent executions of a plan. The state of an
 * execution belongs in its cursors or its {@code Execution}, never in an operator.
 *
 * <p>Every loop must count its steps in the execution's {@code Budget}, and every operator that
 * buffers rows must charge their memory to it. Otherwise one query can exhaust the node's CPU or
 * heap.
 */
@NullMarked
package io.nextval.server.query.operator;

import org.jspecify.annotations.NullMarked;
