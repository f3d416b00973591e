/**
 * Dates, timestamps and intervals by PostgreSQL's rules. {@code TimeRoutines} lists the operators
 * and functions, {@code TimeCasts} converts between types, and both take the session's time zone
 * and the present from a {@code SessionClock}.
 *
 * <p>A {@code date} is a LocalDate, a {@code timestamp} a LocalDateTime, a {@code timestamptz} an
 * Instant and an {@code interval} an IntervalValue. All have whole microseconds, and years from 1
 * to 9999. Every class is immutable or used by one thread.
 */
@NullMarked
package io.nextval.server.query.time;

import org.jspecify.annotations.NullMarked;
