package io.nextval.server.cli.backup;

import java.time.Duration;
import java.util.Locale;

/**
 * How many values a restored sequence should skip, to cover those that it issued after the dump.
 *
 * @param calculation how the count was derived, for the operator
 */
public record MarginEstimate(long values, String calculation) {
    public static final long VALUES_MIN = 1_000;

    /** Allows for a load that has grown since the dump. */
    private static final int FACTOR = 10;

    public static MarginEstimate of(DumpPositions.Rate rate, Duration age) {
        double perHour = Math.max((double) rate.lastHour(), rate.lastDay() / 24.0);
        double hours = Math.max(0, age.toSeconds()) / 3_600.0;
        long projected = (long) Math.ceil(FACTOR * perHour * hours);
        return new MarginEstimate(
                Math.max(VALUES_MIN, Math.max(rate.lastHour(), projected)),
                String.format(
                        Locale.ROOT,
                        "the greatest of %,d; %,d in the hour before the dump; and %d * %,.1f per hour * %,.2f hours = %,d",
                        VALUES_MIN,
                        rate.lastHour(),
                        FACTOR,
                        perHour,
                        hours,
                        projected));
    }
}
