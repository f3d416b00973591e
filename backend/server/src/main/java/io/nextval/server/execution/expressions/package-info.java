/**
 * Expressions around sequence functions and in their arguments.
 *
 * <p>{@code ExpressionTyper} applies PostgreSQL's type rules and turns a parsed expression into the
 * calls of a compiled plan, which the driver's {@code Calculator} evaluates. For {@code nextval},
 * the driver does that itself. For a statement that the server executes, such as {@code
 * number_for}, {@code ArgumentEvaluator} computes the arguments and {@code ResultExpression} the
 * column, with the same {@code Calculator}.
 */
@NullMarked
package io.nextval.server.execution.expressions;

import org.jspecify.annotations.NullMarked;
