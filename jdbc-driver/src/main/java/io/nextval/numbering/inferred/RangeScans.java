package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Range;
import io.nextval.numbering.numberer.Backlog;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@link RangeScan}s in slices, so that a large table holds up no other row, and shares their
 * results among the rows. Used by one thread at a time.
 *
 * <p>A result speaks only for a row that was waiting before the scan began, and on which the scan
 * saw no number. Any other row may have lost its number after the scan had counted it.
 */
final class RangeScans {
    private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A result is kept this many times as long as it took, which bounds the load of held rows. */
    private static final int KEPT_TIMES = 20;

    private final Sources sources;
    private final DocumentTable table;

    private final Backlog backlog;
    private final Scheduler clock;
    private final Map<Key, Run> running = new HashMap<>();
    private final Map<Key, Run> finished = new HashMap<>();
    private long spentInPassNanos;

    private record Key(String name, List<Range> ranges) {}

    private static final class Run {
        final RangeScan scan;
        final long beganNanos;
        long spentNanos;
        long lastPageNanos;

        Run(RangeScan scan, long beganNanos) {
            this.scan = scan;
            this.beganNanos = beganNanos;
            this.lastPageNanos = beganNanos;
        }
    }

    RangeScans(Sources sources, Backlog backlog, Scheduler clock) {
        this.sources = sources;
        this.table = sources.table();

        this.backlog = backlog;
        this.clock = clock;
    }

    void beginPass() {
        spentInPassNanos = 0;
    }

    /** Drops old results, and the scans that no row has continued. */
    void tidy() {
        long now = clock.nanoTime();
        finished.values().removeIf(run -> now - run.lastPageNanos > KEPT_TIMES * run.spentNanos);
        running.values().removeIf(run -> now - run.lastPageNanos > TimeUnit.MINUTES.toNanos(5));
    }

    NumberTexts texts(Sequence sequence, Document row) {
        return new NumberTexts(
                sources.accounts(), sequence, row.seriesOrEmpty(), table.shape().storesText());
    }

    /** Returns the finished scan of these ranges for a row; null if the row must ask again. */
    @Nullable RangeScan of(Sequence sequence, Names names, Document row, List<Range> ranges)
            throws SQLException {
        Key key = new Key(names.current(), ranges);
        Run run = finished.get(key);
        if (run != null && speaksFor(run, row)) {
            return run.scan;
        }
        run = running.get(key);
        if (run == null) {
            run =
                    new Run(
                            new RangeScan(sources, texts(sequence, row), names, ranges),
                            clock.nanoTime());
            running.put(key, run);
        }
        while (!run.scan.isDone()) {
            if (spentInPassNanos >= SLICE_NANOS || !advance(run, row)) {
                return null;
            }
        }
        running.remove(key);
        finished.put(key, run);
        return speaksFor(run, row) ? run.scan : null;
    }

    private boolean advance(Run run, Document row) throws SQLException {
        long begin = clock.nanoTime();
        boolean advanced = run.scan.advance(row, backlog::contains);
        run.lastPageNanos = clock.nanoTime();
        run.spentNanos += run.lastPageNanos - begin;
        spentInPassNanos += run.lastPageNanos - begin;
        return advanced;
    }

    private boolean speaksFor(Run run, Document row) {
        return backlog.hasWaitedSince(row.id(), run.beganNanos) && !run.scan.sawNumberOn(row.id());
    }
}
