package io.nextval.server.cli.documents.merge;

import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Turns the events that have no accounts into summarized ranges. A busy log has more events since
 * its dump than whole accounts would fit into a heap. One thread.
 *
 * <p>Where one table is purged and another is not, each range has only a few events. Such ranges
 * are limited too, and the events beyond the limit stay in the skipped range of the restore. The
 * audit accepts that only among the oldest events, so the later ones have a limit of their own.
 */
final class EventRanges {
    private static final int SHORT_RANGE = 1_000;
    private static final int SHORT_RANGES_MAX = 10_000;

    private final long step;
    private final long nowMillis;
    private final LongPredicate isAmongOldest;
    private final Consumer<AccountEntry> to;
    private @Nullable Summary summary;
    private long first;
    private long last;
    private int count;
    private long oldShortRanges;
    private long laterShortRanges;

    EventRanges(long step, long nowMillis, LongPredicate isAmongOldest, Consumer<AccountEntry> to) {
        this.step = step;
        this.nowMillis = nowMillis;
        this.isAmongOldest = isAmongOldest;
        this.to = to;
    }

    /** Takes the next event, in the order of the numbers. Its key may be empty. */
    void add(long number, String key) {
        Summary next = Summary.of(number, Days.NONE, key.isEmpty() ? null : key);
        if (summary != null
                && summary.isLike(next)
                && number - last == step
                && count < Summary.NUMBERS_MAX) {
            summary = summary.plus(next);
        } else {
            end();
            summary = next;
            first = number;
        }
        last = number;
        count++;
    }

    /** Passes on the current range, as is needed before a later account and at the end. */
    void end() {
        if (summary != null && (count >= SHORT_RANGE || admitsShortRange())) {
            to.accept(
                    AccountEntry.summarized(
                            first, last, step, 0, nowMillis, summary.withoutLastKey()));
        }
        summary = null;
        count = 0;
    }

    private boolean admitsShortRange() {
        long earlier = isAmongOldest.test(last) ? oldShortRanges++ : laterShortRanges++;
        return earlier < SHORT_RANGES_MAX;
    }
}
