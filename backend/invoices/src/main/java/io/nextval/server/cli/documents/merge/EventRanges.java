package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Turns the events that have no accounts into summarized ranges. A busy log has more events since
 * its dump than whole accounts would fit into a heap. One thread.
 *
 * <p>Where one table is purged and another is not, each range has only a few events. Such ranges
 * are limited too, and the events beyond the limit stay in the skipped range of the restore.
 */
final class EventRanges {
    private static final int SHORT_RANGE = 1_000;
    private static final int SHORT_RANGES_MAX = 100_000;

    private final long step;
    private final long nowMillis;
    private final Consumer<AccountEntry> to;
    private @Nullable Summary summary;
    private long first;
    private long last;
    private int count;
    private long shortRanges;

    EventRanges(long step, long nowMillis, Consumer<AccountEntry> to) {
        this.step = step;
        this.nowMillis = nowMillis;
        this.to = to;
    }

    /** Takes the next event, in the order of the numbers. */
    void add(NumberedDocument event) {
        String key = event.rowKey().isEmpty() ? null : event.rowKey();
        Summary next = Summary.of(event.number(), Days.NONE, key);
        if (summary != null
                && summary.isLike(next)
                && event.number() - last == step
                && count < Summary.NUMBERS_MAX) {
            summary = summary.plus(next);
        } else {
            end();
            summary = next;
            first = event.number();
        }
        last = event.number();
        count++;
    }

    /** Passes on the current range, as is needed before a later account and at the end. */
    void end() {
        if (summary != null && (count >= SHORT_RANGE || shortRanges++ < SHORT_RANGES_MAX)) {
            to.accept(
                    AccountEntry.summarized(
                            first, last, step, 0, nowMillis, summary.withoutLastKey()));
        }
        summary = null;
        count = 0;
    }
}
