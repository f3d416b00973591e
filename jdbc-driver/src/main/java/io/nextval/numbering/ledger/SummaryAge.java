package io.nextval.numbering.ledger;

import io.nextval.rules.DurationUnit;
import io.nextval.rules.Durations;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/** The age of SUMMARIZE AFTER. */
public record SummaryAge(long seconds) {
    /** The column of {@code nextval.sequences}. */
    static final String COLUMN = "summarize_after";

    /** The default of KEEP KEYS, below which the age cannot be by itself. */
    static final Duration KEEP_KEYS = Duration.ofDays(30);

    private static final int DIGITS_MAX = 10;

    /** Reads a text such as {@code 1 year 6 months}; null if it is invalid or out of range. */
    public static @Nullable SummaryAge parse(String text) {
        long seconds = Durations.parse(text, DIGITS_MAX).orElse(0);
        return Durations.isInRange(seconds) ? new SummaryAge(seconds) : null;
    }

    /** The clauses of CREATE or ALTER SEQUENCE that set this age. */
    public String clauses() {
        return (seconds < KEEP_KEYS.toSeconds() ? "KEEP KEYS '" + this + "' " : "")
                + ("SUMMARIZE AFTER '" + this + "'");
    }

    @Override
    public String toString() {
        return (DurationUnit.DAY.divides(seconds) ? DurationUnit.DAY : DurationUnit.SECOND)
                .text(seconds);
    }
}
