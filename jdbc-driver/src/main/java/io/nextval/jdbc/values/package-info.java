/**
 * Value conversions and exceptions of the driver. All classes are stateless.
 *
 * <p>Internally a value is a Long, String, Boolean, BigDecimal, Double or Instant. {@link
 * Parameters} converts the application's parameters to these types, {@link Casts} implements {@code
 * ::type}, and {@link Conversions} serves the getters of a result set. {@link Errors} creates every
 * SQLException of the driver, with its SQLSTATE and whether a retry is safe.
 *
 * <p>Applications compare SQLSTATEs, so these must not change. Take care with rounding and
 * truncation: a number that does not fit must cause an error.
 */
@NullMarked
package io.nextval.jdbc.values;

import org.jspecify.annotations.NullMarked;
