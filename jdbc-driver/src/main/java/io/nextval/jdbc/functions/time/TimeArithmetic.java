package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.Arithmetic;
import io.nextval.wire.IntervalValue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.function.DoubleUnaryOperator;

/** Sums and differences of timestamps and intervals. An overflow is an ArithmeticException. */
final class TimeArithmetic {
    private static final double SECONDS_PER_DAY = 86_400;
    private static final double MICROS_PER_SECOND = 1_000_000;

    private TimeArithmetic() {}

    static LocalDateTime plus(LocalDateTime time, IntervalValue interval) {
        return time.plusMonths(interval.months())
                .plusDays(interval.days())
                .plus(interval.micros(), ChronoUnit.MICROS);
    }

    /** Months and days keep the time of day in the session's zone, so a day may have 23 hours. */
    static Instant plus(Instant time, IntervalValue interval, SessionClock clock) {
        Instant sum = time;
        if (interval.months() != 0) {
            sum = clock.instant(clock.local(sum).plusMonths(interval.months()));
        }
        if (interval.days() != 0) {
            sum = clock.instant(clock.local(sum).plusDays(interval.days()));
        }
        return sum.plus(interval.micros(), ChronoUnit.MICROS);
    }

    /** The difference has days of 24 hours, and no months. */
    static IntervalValue minus(Temporal left, Temporal right) {
        Duration between = Duration.between(right, left);
        long micros =
                Math.addExact(
                        Math.multiplyExact(between.toSeconds(), 1_000_000L),
                        between.toNanosPart() / 1_000);
        return new IntervalValue(
                0,
                (int) (micros / IntervalValue.MICROS_PER_DAY),
                micros % IntervalValue.MICROS_PER_DAY);
    }

    static IntervalValue plus(IntervalValue left, IntervalValue right) {
        return new IntervalValue(
                Math.addExact(left.months(), right.months()),
                Math.addExact(left.days(), right.days()),
                Math.addExact(left.micros(), right.micros()));
    }

    static IntervalValue negate(IntervalValue interval) {
        return new IntervalValue(
                Math.negateExact(interval.months()),
                Math.negateExact(interval.days()),
                Math.negateExact(interval.micros()));
    }

    static IntervalValue times(IntervalValue interval, double factor) {
        return scaled(interval, field -> field * factor);
    }

    static IntervalValue divided(IntervalValue interval, double divisor) {
        if (divisor == 0) {
            throw Arithmetic.divisionByZero();
        }
        return scaled(interval, field -> field / divisor);
    }

    /** Fractions of months become days and fractions of days become time, as in PostgreSQL. */
    private static IntervalValue scaled(IntervalValue interval, DoubleUnaryOperator scale) {
        double months = scale.applyAsDouble(interval.months());
        double days = scale.applyAsDouble(interval.days());
        int wholeMonths = Math.toIntExact(whole(months));
        int wholeDays = Math.toIntExact(whole(days));
        double daysOfMonths = rounded((months - wholeMonths) * IntervalValue.DAYS_PER_MONTH);
        double seconds =
                rounded((days - wholeDays + daysOfMonths - (int) daysOfMonths) * SECONDS_PER_DAY);
        int carried = (int) (seconds / SECONDS_PER_DAY);
        seconds -= carried * SECONDS_PER_DAY;
        return new IntervalValue(
                wholeMonths,
                Math.addExact(wholeDays, carried + (int) daysOfMonths),
                whole(
                        Math.rint(
                                scale.applyAsDouble((double) interval.micros())
                                        + seconds * MICROS_PER_SECOND)));
    }

    /** Returns the time that lies so many seconds after 1970 began. */
    static Instant ofEpoch(double seconds) {
        double whole = Math.floor(seconds);
        return Instant.ofEpochSecond(whole(whole))
                .plus(whole(Math.rint((seconds - whole) * MICROS_PER_SECOND)), ChronoUnit.MICROS);
    }

    private static long whole(double number) {
        if (Double.isNaN(number) || Math.abs(number) >= 0x1p63) {
            throw new ArithmeticException("beyond 64 bits");
        }
        return (long) number;
    }

    private static double rounded(double number) {
        return Math.rint(number * MICROS_PER_SECOND) / MICROS_PER_SECOND;
    }
}
