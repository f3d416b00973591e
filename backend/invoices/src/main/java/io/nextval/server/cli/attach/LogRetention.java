package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import io.nextval.rules.Durations;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * How long the sequence of an event log keeps the key and the account of an event. Immutable.
 *
 * <p>A row that loses its number in a failover gets it back only while its key is known, so the
 * ages must outlast a failover. They must also be short, because an event takes 104 bytes until it
 * is summarized, which may be late by a thirtieth of the age. At 2,000 events a second, 15 minutes
 * take 194 MB of the 743 MB that a sequence may fill in the default heap. The summaries add about
 * 320 MB a year, until the accounts of deleted events are forgotten. PROTECTED would refuse that,
 * so a log's sequence does without.
 */
record LogRetention(long keepKeysSeconds, long summarizeAfterSeconds) {
    static final LogRetention DEFAULT = new LogRetention(15 * 60, 15 * 60);

    private static final long FAILOVER_SECONDS = 5 * 60;
    private static final long EVENTS_PER_SECOND = 2_000;
    private static final long EVENT_BYTES = 104;

    /** The rest of the default heap's quota holds a year of summaries. */
    private static final long RECENT_BYTES_MAX = 400_000_000;

    static LogRetention of(SequenceDefinition definition) {
        return new LogRetention(definition.keepKeysSeconds(), definition.summarizeAfterSeconds());
    }

    /** Returns the ages in the user's options, of which one stands for both; null for none. */
    static @Nullable LogRetention in(SequenceOptions options) {
        Long keys = options.keepKeysSeconds();
        Long summaries = options.summarizeAfterSeconds();
        if (keys == null) {
            return summaries == null ? null : new LogRetention(summaries, summaries);
        }
        return new LogRetention(keys, requireNonNullElse(summaries, keys));
    }

    /**
     * Returns the ages that an existing sequence is to have.
     *
     * @param isLog whether a table is already attached to it as an event log; the ages that its
     *     owner has set since then stay
     */
    static LogRetention keptOr(SequenceDefinition existing, boolean isLog) {
        LogRetention own = of(existing);
        boolean isConverted = isLog && !existing.isProtected();
        return own.summarizeAfterSeconds != 0 && (isConverted || own.fits()) ? own : DEFAULT;
    }

    private boolean fits() {
        return keepKeysSeconds >= FAILOVER_SECONDS && eventsPerSecond() >= EVENTS_PER_SECOND;
    }

    private double eventsPerSecond() {
        return RECENT_BYTES_MAX / (EVENT_BYTES * summarizeAfterSeconds * 31.0 / 30);
    }

    String keepKeys() {
        return "KEEP KEYS '" + Durations.text(keepKeysSeconds) + '\'';
    }

    String summarizeAfter() {
        return "SUMMARIZE AFTER '" + Durations.text(summarizeAfterSeconds) + '\'';
    }

    /** Tells the user what the ages mean. */
    String note() {
        return "the cluster keeps the key of an event for %s, and a row that loses its number in a failover gets it back only within that time. With this age, the default heap holds about %s events a second. See docs/reference/attach.md#event-logs"
                .formatted(
                        Durations.text(summarizeAfterSeconds),
                        BigDecimal.valueOf(eventsPerSecond())
                                .round(new MathContext(2, RoundingMode.DOWN))
                                .toPlainString());
    }
}
