package io.nextval.numbering.numberer;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Slows this instance down while another one works through the same backlog. Both would otherwise
 * read, draw and store each row, and lock each other out. Used by the task of the passes; {@link
 * #isOn} and {@link #takeWasOn} are thread-safe.
 *
 * <p>An instance stands by after a pass in which another was ahead of it. It then makes one pass in
 * each period, which serves the rows that only it knows of, and watches a sample of the waiting
 * rows. It takes over if none of them gets a number within a period, or if its own pass is ahead.
 * The instances share nothing but the table, and a wrong decision only costs time.
 */
final class Standby {
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Numberer.Parts parts;
    private final AtomicBoolean wasOn = new AtomicBoolean();
    private volatile boolean isOn;
    private long endNanos;

    /** The rows of the sample that had no number when the period began. */
    private List<Object> watched = List.of();

    Standby(Numberer.Parts parts) {
        this.parts = parts;
    }

    boolean isOn() {
        return isOn;
    }

    /** Whether this instance has stood by since the last call. */
    boolean takeWasOn() {
        return wasOn.getAndSet(isOn);
    }

    /** The nanoseconds until the next pass may begin. */
    long delay(long now) {
        return isOn ? Math.max(0, endNanos - now) : 0;
    }

    /**
     * @param lead see {@link NumberingPass.Result}
     */
    void passEnded(int lead) {
        Backlog backlog = parts.backlog();
        isOn =
                lead <= 0
                        && (isOn
                                || (lead < 0
                                        && backlog.turns(Turns::queuedCount) > Batches.ROWS_MAX));
        if (isOn) {
            wasOn.set(true);
            watched = select(backlog.sample(Batches.ROWS_MAX), Document::isDue);
            endNanos = parts.clock().nanoTime() + (watched.isEmpty() ? 0 : PERIOD_NANOS);
        }
    }

    /** Call it at the end of a period. If it returns true, the list of the rows is out of date. */
    boolean takesOver() {
        if (isOn && select(watched, row -> row.number() != null).isEmpty()) {
            isOn = false;
            return true;
        }
        return false;
    }

    /** A failed read ends the standby, and the search that follows reports the cause. */
    private List<Object> select(List<Object> ids, Predicate<Document> condition) {
        try {
            return parts.rows().read(ids).values().stream()
                    .filter(condition)
                    .map(Document::id)
                    .toList();
        } catch (SQLException | RuntimeException e) {
            return List.of();
        }
    }
}
