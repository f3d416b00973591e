/**
 * Dates, timestamps and intervals, by PostgreSQL's rules. {@code TimeRoutines} lists the operators
 * and functions, and {@code TimeCasts} converts between types. Both get the session's time zone and
 * the current time from a {@code SessionClock}.
 *
 * <p>A {@code date} is a LocalDate, a {@code timestamp} a LocalDateTime, a {@code timestamptz} an
 * Instant and an {@code interval} an IntervalValue. The resolution is one microsecond, and years
 * range from 1 to 9999. Every class is immutable or confined to one thread.
 */
@NullMarked
package io.nextval.jdbc.functions.time;

import org.jspecify.annotations.NullMarked;
