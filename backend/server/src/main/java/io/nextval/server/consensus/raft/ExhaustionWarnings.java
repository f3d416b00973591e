package io.nextval.server.consensus.raft;

import io.nextval.server.instruments.LogText;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.SequenceDefinition;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Logs a warning on a group's leader when a sequence is close to exhaustion. The warnings are
 * limited per hour, and the last one explains how to list the others. Called by the thread that
 * applies the log.
 */
final class ExhaustionWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(ExhaustionWarnings.class);

    static final int LINES_PER_HOUR = 20;

    private static final String SUPPRESSED =
            ". Further warnings for this group are suppressed for up to an hour; to list the"
                    + " sequences, run: SELECT name, ends_in"
                    + " FROM nextval.sequences ORDER BY percent_used DESC LIMIT 20";

    private final LongSupplier nanos;
    private long hourStartNanos;
    private int lines;

    /**
     * @param nanos a clock like {@link System#nanoTime}
     */
    ExhaustionWarnings(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void tell(List<SequenceInfo> sequences) {
        for (SequenceInfo sequence : sequences) {
            long now = nanos.getAsLong();
            if (lines == 0 || now - hourStartNanos >= TimeUnit.HOURS.toNanos(1)) {
                hourStartNanos = now;
                lines = 0;
            }
            if (lines < LINES_PER_HOUR) {
                lines++;
                LOG.warn("{}", text(sequence) + (lines == LINES_PER_HOUR ? SUPPRESSED : ""));
            }
        }
    }

    static String text(SequenceInfo sequence) {
        SequenceDefinition definition = sequence.definition();
        String name =
                LogText.escaped(
                        Identifier.quoteIfNeeded(sequence.schema())
                                + '.'
                                + Identifier.quoteIfNeeded(sequence.name()));
        // The position is then that of one counter, but the rate is that of all.
        boolean counter = definition.numbering().hasCounters();
        String time = counter ? null : TimeLeft.text(sequence);
        return (counter ? "a counter of sequence " : "sequence ")
                + name
                + " has used "
                + NumbersLeft.markPassed(definition, sequence.lastValue())
                + " % of its numbers; "
                + sequence.numbersLeft()
                + " are left"
                + (time == null || time.equals(TimeLeft.ENDED)
                        ? ""
                        : ", for " + time + " at the current rate")
                + ". "
                + remedy(definition, "ALTER SEQUENCE " + name);
    }

    /** Suggests how to extend the sequence: move its bound, widen its type, or cycle. */
    private static String remedy(SequenceDefinition definition, String alter) {
        boolean up = definition.increment() > 0;
        DataType type = definition.dataType();
        boolean atEndOfType =
                up ? definition.maxValue() == type.max() : definition.minValue() == type.min();
        boolean mayCycle = definition.numbering().isNone();
        String cycle = "to wrap around: " + alter + " CYCLE";
        if (up
                && definition.numbering().scrambles()
                && definition.maxValue() == definition.numbering().largestNumber()) {
            return "Its FORMAT has no room for more: change to a wider one in a later period, or to another sequence";
        } else if (!atEndOfType) {
            String bound = up ? " MAXVALUE " + type.max() : " MINVALUE " + type.min();
            return "To extend it: " + alter + bound + (mayCycle ? "; " + cycle : "");
        } else if (type != DataType.BIGINT) {
            return "To extend it: " + alter + " AS bigint" + (mayCycle ? "; " + cycle : "");
        }
        return mayCycle ? "T" + cycle.substring(1) : "It cannot be extended";
    }
}
