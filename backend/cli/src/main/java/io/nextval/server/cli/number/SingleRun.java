package io.nextval.server.cli.number;

import io.nextval.numbering.Backlog.Summary;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.KeySource;
import io.nextval.numbering.Ledger;
import io.nextval.numbering.Log;
import io.nextval.numbering.Numberer;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the numbering of one table on the caller's thread, for the rows that are due now. */
final class SingleRun {
    /** So long that only the first search runs, and those after a failure. */
    private static final Duration INTERVAL = Duration.ofDays(1);

    /** Longer than the numbering gathers numbers before it settles them. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final InlineTasks tasks = new InlineTasks();
    private final Numberer numberer;

    SingleRun(
            DocumentTable table,
            Function<Numberer.Parts, KeySource> keys,
            Ledger ledger,
            Numberer.@Nullable Listener listener,
            Log log) {
        // Announcing goes first, because the queue of announcements has a limit.
        this.numberer =
                new Numberer(
                        table,
                        keys,
                        ledger,
                        listener,
                        log,
                        new Numberer.Host(tasks.scheduler(false), tasks.scheduler(true), List::of),
                        INTERVAL);
    }

    /** Whether the run has ended during an outage. */
    boolean isFailing() {
        return numberer.isFailing();
    }

    /**
     * Runs until each row has its number, is refused or is held, and returns what remains.
     *
     * @param patience how long to continue without progress
     * @param retries whether to continue after a failure
     * @throws StartupException if a name or a privilege is wrong
     */
    Summary run(Duration patience, boolean retries) throws InterruptedException {
        numberer.start();
        List<Long> counts = List.of();
        long progressNanos = tasks.now();
        while (true) {
            long pauseNanos = tasks.runDue(QUIET_NANOS);
            Summary summary = numberer.summary();
            if (summary.error() != null) {
                throw new StartupException(StartupException.EXIT_USAGE, summary.error());
            } else if (!counts.equals(counts(summary))) {
                counts = counts(summary);
                progressNanos = tasks.now();
            }
            boolean hasEnded =
                    isFailing()
                            ? !retries
                            : pauseNanos > QUIET_NANOS
                                    && summary.waiting() == summary.refused() + summary.held();
            boolean isStuck =
                    tasks.now() - progressNanos > patience.toNanos()
                            && (isFailing() || pauseNanos > 0);
            if (hasEnded || isStuck) {
                return summary;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pauseNanos, QUIET_NANOS));
        }
    }

    private static List<Long> counts(Summary summary) {
        return List.of(summary.waiting(), summary.refused(), summary.held(), summary.unannounced());
    }
}
