/**
 * What the query engine adds to the values of {@code io.nextval.jdbc.functions}: Calcite's types,
 * {@code NamedOid}, and errors with a place in the statement ({@code QueryException}).
 *
 * <p>The resource limits are also here: {@code QueryLimits} lists them, {@code Budget} enforces
 * them for one execution, and {@code PlanDeadline} bounds the planning time.
 */
@NullMarked
package io.nextval.server.query.value;

import org.jspecify.annotations.NullMarked;
