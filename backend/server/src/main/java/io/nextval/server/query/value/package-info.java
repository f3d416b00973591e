/**
 * Values and their types, by PostgreSQL's rules: comparing, casting, computing, and writing them as
 * texts. A value is null, a Long, BigDecimal, Double, String, Boolean, Instant or {@code NamedOid};
 * an array is a text.
 *
 * <p>What can go wrong is a {@code QueryException} with its SQLSTATE, which the engine turns into
 * the user's error. The limits of a query are here too, since texts are where they are met first:
 * {@code QueryLimits} lists them, {@code Budget} counts for one run, {@code PlanDeadline} ends the
 * planning.
 *
 * <p>Nothing overflows silently, and texts are measured in characters, not in UTF-16 units: use
 * {@code Arithmetic} and {@code Texts} instead of Java's own.
 */
@NullMarked
package io.nextval.server.query.value;

import org.jspecify.annotations.NullMarked;
