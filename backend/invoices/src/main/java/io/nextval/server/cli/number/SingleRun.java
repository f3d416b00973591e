package io.nextval.server.cli.number;

import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the numbering of some tables on the caller's thread, for the rows that are due now. The
 * tables of one run keep the dates of a shared sequence in order.
 */
final class SingleRun {
    /** So long that only the first search runs, and those after a failure. */
    private static final Duration INTERVAL = Duration.ofDays(1);

    /** Longer than the numbering gathers numbers before it settles them. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final InlineTasks tasks = new InlineTasks();
    private final List<Numberer> numberers = new ArrayList<>();
    private final Ledger ledger;

    SingleRun(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Adds a table, and returns its numberer, which has the outcome after {@link #run}. */
    Numberer add(DocumentTable table, Numberer.@Nullable Listener listener, Log log) {

        // Announcing goes first, because the queue of announcements has a limit.
        Numberer.Host host =
                new Numberer.Host(tasks.scheduler(false), tasks.scheduler(true), () -> numberers);
        Numberer numberer = new Numberer(table, ledger, listener, log, host, INTERVAL);
        numberers.add(numberer);
        return numberer;
    }

    /**
     * Returns what remains of a table's work.
     *
     * @throws StartupException if a name or a privilege is wrong
     */
    static Summary rest(InvoiceTable table, Numberer numberer) {
        Summary summary = numberer.summary();
        if (summary.error() != null) {
            throw StartupException.usage(Resources.about(table, summary.error()));
        }
        return summary;
    }

    /**
     * Runs until each row has its number, is refused or is held.
     *
     * @param patience how long to continue without progress
     * @param retries whether to continue after a failure
     */
    void run(Duration patience, boolean retries) throws InterruptedException {
        numberers.forEach(Numberer::start);
        List<Long> counts = List.of();
        long progressNanos = tasks.now();
        while (true) {
            long pauseNanos = tasks.runDue(QUIET_NANOS);
            if (!counts.equals(counts())) {
                counts = counts();
                progressNanos = tasks.now();
            }
            boolean isStuck =
                    tasks.now() - progressNanos > patience.toNanos()
                            && (pauseNanos > 0 || numberers.stream().anyMatch(Numberer::isFailing));
            if (isStuck
                    || numberers.stream().allMatch(each -> hasEnded(each, pauseNanos, retries))) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pauseNanos, QUIET_NANOS));
        }
    }

    private static boolean hasEnded(Numberer numberer, long pauseNanos, boolean retries) {
        Summary summary = numberer.summary();
        // An error may concern only some series, and the others finish their work.
        return numberer.isFailing()
                ? !retries || (summary.error() != null && pauseNanos > QUIET_NANOS)
                : pauseNanos > QUIET_NANOS
                        && summary.waiting() == summary.refused() + summary.held();
    }

    private List<Long> counts() {
        List<Long> counts = new ArrayList<>();
        for (Numberer numberer : numberers) {
            Summary now = numberer.summary();
            counts.addAll(List.of(now.waiting(), now.refused(), now.held(), now.unannounced()));
        }
        return counts;
    }
}
