/**
 * From relational algebra to rows. {@code PlanBuilder} makes a tree of operators of a plan and
 * notes what must be read for it; {@code Scalars} does the same for expressions, {@code Subqueries}
 * for queries inside them.
 *
 * <p>Operators are immutable and shared by all runs of a plan, on several threads at once. What a
 * run needs to remember is in its cursors or in its {@code Execution}, never in an operator.
 *
 * <p>Whoever loops counts its steps in the run's {@code Budget}, and whoever keeps rows tells it
 * so: an operator that forgets this lets one query take the node's time or memory.
 */
@NullMarked
package io.nextval.server.query.operator;

import org.jspecify.annotations.NullMarked;
