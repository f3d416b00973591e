package io.nextval.server.cli.number;

import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.server.cli.number.Stall.Diagnosis;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Notices that an open number holds up the readers of one event log, and logs the number and the
 * cause. {@link #run} needs a thread of its own, and {@link #stall} is thread-safe.
 *
 * <p>It asks the cluster only while a numberer has work, fails or has seen an open number, and the
 * databases only during a stall. So an idle log costs nothing.
 */
final class StallWatch {
    private static final double STALL_SECONDS = 5;
    private static final long CHECK_MILLIS = 1_000;

    /** In a backlog, the readers wait at another number at each check. */
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SequenceName sequence;
    private final List<InvoiceTable> tables;
    private final Function<InvoiceTable, @Nullable Numberer> numberers;
    private final AccountCalls accounts;
    private final Resources resources;
    private final StallCauses causes;
    private volatile @Nullable Stall stall;

    // What follows is confined to the thread.
    private @Nullable Account oldest;
    private long oldestSinceNanos;

    /** The number with which each cause was last logged. */
    private final Map<Stall.Cause, Long> logged = new EnumMap<>(Stall.Cause.class);

    private long loggedNanos;
    private boolean hasWarned;

    /**
     * Starts nothing yet.
     *
     * @param tables all described tables of the sequence
     * @param numberers returns null for a table whose numbering has not started
     */
    StallWatch(
            Resources resources,
            List<InvoiceTable> tables,
            Function<InvoiceTable, @Nullable Numberer> numberers) {
        this.sequence = tables.get(0).sequenceName();
        this.tables = tables;
        this.numberers = numberers;
        this.accounts = resources.accounts();
        this.resources = resources;
        this.causes = new StallCauses(resources, tables, numberers);
    }

    /** Null while the readers advance. While the cluster is down, it is the last known one. */
    @Nullable Stall stall() {
        return stall;
    }

    /** Watches until the shutdown. */
    void run(Shutdown shutdown) {
        String action = "check whether the readers of " + sequence.readable() + " wait";
        while (!shutdown.awaitMillis(CHECK_MILLIS)) {
            try {
                if (oldest != null || tables.stream().anyMatch(this::mayHaveOpenNumbers)) {
                    check();
                }
                resources.log().succeeded(action);
            } catch (SQLException | RuntimeException e) {
                if (!shutdown.hasBegun()) {
                    resources.log().failed(action, e);
                }
            }
        }
    }

    private boolean mayHaveOpenNumbers(InvoiceTable table) {
        Numberer numberer = numberers.apply(table);
        return numberer == null
                || numberer.isFailing()
                || numberer.hasSeenOpenNumbers()
                || numberer.summary().waiting() > 0;
    }

    private void check() throws SQLException {
        Account open = oldestOpen();
        if (open != null && (oldest == null || open.number() != oldest.number())) {
            oldestSinceNanos = System.nanoTime();
        }
        oldest = open;
        if (open == null || seconds(open) < STALL_SECONDS) {
            end();
            return;
        }
        Diagnosis diagnosis = causes.of(open);
        Account still = oldestOpen(); // it may have been settled, and its row deleted
        if (still != null && still.number() == open.number()) {
            Stall found = new Stall(open.number(), seconds(still), diagnosis);
            warn(found);
            stall = found;
        }
    }

    private @Nullable Account oldestOpen() throws SQLException {
        return accounts
                .select(sequence, "", "", AccountCalls.OPEN + " ORDER BY number LIMIT 1")
                .stream()
                .findFirst()
                .orElse(null);
    }

    /** A restored account has no time, and the cluster's clock can be set back. */
    private double seconds(Account open) {
        return Math.max(
                open.drawnMillis() == 0 ? 0 : open.ageMillis() / 1e3,
                (System.nanoTime() - oldestSinceNanos) / 1e9);
    }

    /** Logs each cause once. A further number is news if it stays, or after a minute. */
    private void warn(Stall found) {
        long now = System.nanoTime();
        Long earlier = logged.get(found.diagnosis().cause());
        boolean isNews =
                now - loggedNanos >= WARNING_NANOS
                        || (now - oldestSinceNanos) / 1e9 >= STALL_SECONDS;
        if (earlier == null || (earlier != found.number() && isNews)) {
            logged.put(found.diagnosis().cause(), found.number());
            loggedNanos = now;
            hasWarned = true;
            Resources.LOG.warn(
                    "the readers of {} wait at the number {}, which has been open for {} seconds: {}. See docs/incidents/event-log.md#stalls",
                    Log.oneLine(sequence.readable()),
                    found.number(),
                    Math.round(found.seconds()),
                    Log.oneLine(found.diagnosis().text()));
        }
    }

    private void end() {
        if (hasWarned) {
            Resources.LOG.info("the readers of {} can continue", sequence.readable());
            hasWarned = false;
        }
        stall = null;
    }
}
