/**
 * SQL values and types: comparison, casts, arithmetic and formatting, by PostgreSQL's rules. A
 * value is null, a Long, BigDecimal, Double, String, Boolean, Instant or {@code NamedOid}. Arrays
 * are represented as strings.
 *
 * <p>Errors are thrown as {@code QueryException} with a SQLSTATE, and the engine returns them to
 * the user. The resource limits are also here, because string operations already need them: {@code
 * QueryLimits} lists them, {@code Budget} enforces them for one execution, and {@code PlanDeadline}
 * bounds the planning time.
 *
 * <p>Use {@code Arithmetic} and {@code Texts} instead of Java's operators and String methods: they
 * detect overflow, and they count characters, not UTF-16 units.
 */
@NullMarked
package io.nextval.server.query.value;

import org.jspecify.annotations.NullMarked;
