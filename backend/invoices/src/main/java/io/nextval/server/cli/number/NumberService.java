package io.nextval.server.cli.number;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.workers.Workers;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.cli.service.StatusPort;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.LogGuard;
import io.nextval.server.config.HostPort;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Numbers tables until the shutdown. Each table starts by itself, so a database that is down delays
 * no other.
 */
public final class NumberService {
    private static final Duration POLLING = Duration.ofSeconds(1);
    private static final Duration WITH_TRIGGER = Duration.ofSeconds(10);
    private static final long RETRY_MILLIS = 1_000;

    private final Resources resources;
    private final @Nullable Duration interval;
    private final Shutdown shutdown;
    private final List<Table> tables;
    private final Map<DatabasePool, CommitListener> listeners = new ConcurrentHashMap<>();
    private final Map<SequenceName, StallWatch> watches = new HashMap<>();

    private static final class Table {
        final InvoiceTable described;
        final AtomicLong announced = new AtomicLong();
        volatile @Nullable Numberer numberer;

        Table(InvoiceTable described) {
            this.described = described;
        }
    }

    /**
     * Starts nothing yet.
     *
     * @param interval the time between two searches; null for the default of each table
     */
    public NumberService(Resources resources, @Nullable Duration interval, Shutdown shutdown) {
        this.resources = resources;
        this.interval = interval;
        this.shutdown = shutdown;
        this.tables = resources.tables().stream().map(Table::new).toList();
        resources.tables().stream()
                .filter(InvoiceTable::isEventLog)
                .collect(Collectors.groupingBy(InvoiceTable::sequenceName))
                .forEach(
                        (name, log) ->
                                watches.put(name, new StallWatch(resources, log, this::numberer)));
    }

    private @Nullable Numberer numberer(InvoiceTable described) {
        return tables.get(resources.tables().indexOf(described)).numberer;
    }

    /**
     * Numbers until the shutdown, and then completes the work that is due, for ten seconds at most.
     *
     * @param http the address for health and metrics; null for none
     */
    public void run(@Nullable HostPort http) throws InterruptedException {
        try (StatusPort port =
                        http == null
                                ? null
                                : new StatusPort(
                                        http, this::problem, () -> NumberMetric.page(status()));
                Workers workers = new Workers(resources.cluster(), resources.log())) {
            if (port != null) {
                Resources.LOG.info("health and metrics are at http://{}", port.address());
            }
            for (Table table : tables) {
                DaemonThreads.unstarted("start", () -> start(table, workers)).start();
            }
            for (StallWatch watch : watches.values()) {
                DaemonThreads.unstarted("stalls", () -> watch.run(shutdown)).start();
            }
            shutdown.await();
        }
        Resources.LOG.info("stopped");
    }

    /** A wrong description ends the command, but only at its start, while an operator watches. */
    private void start(Table table, Workers workers) {
        InvoiceTable described = table.described;
        boolean isFirst = true;
        do {
            try {
                number(table, CheckedTable.forDrawing(described, resources), workers);
                return;
            } catch (SQLException e) {
                if (isFirst && !CheckedTable.isOutage(e)) {
                    shutdown.fail(CheckedTable.failure(described, e));
                } else if (!shutdown.hasBegun()) {
                    resources.log().failed("start to number " + described + ", and will retry", e);
                }
            } catch (RuntimeException e) {
                shutdown.fail(e);
            }
            isFirst = false;
        } while (!shutdown.awaitMillis(RETRY_MILLIS));
    }

    private void number(Table table, CheckedTable checked, Workers workers) {
        String warning = LogGuard.warning(table.described, checked.rows());
        if (warning != null) {
            Resources.LOG.warn("{}", warning);
        }
        Channels channels = checked.channels();
        if (channels != null && Poolers.dropNotifications(channels.pool())) {
            Resources.LOG.info(
                    "a connection pooler drops the notifications about {}, so only the search finds its rows",
                    table.described);
            channels = null;
        }
        boolean hasTrigger = channels != null && channels.hasTrigger();
        Duration pause = interval != null ? interval : hasTrigger ? WITH_TRIGGER : POLLING;
        Numberer numberer =
                workers.number(
                        checked.rows(),
                        new Notifier(
                                checked.channels(), table.described.isEventLog(), table.announced),
                        pause,
                        resources.log(table.described));

        if (channels != null) {
            listeners
                    .computeIfAbsent(channels.pool(), this::listen)
                    .add(channels, checked.rows(), numberer);
        }
        table.numberer = numberer;
        Resources.LOG.info(
                "numbering {} from the sequence {}, {}with a search every {} ms",
                table.described,
                table.described.sequenceName().readable(),
                hasTrigger ? "at each notification of its trigger and " : "",
                pause.toMillis());
    }

    private CommitListener listen(DatabasePool pool) {
        CommitListener listener = new CommitListener(pool, resources.log(), shutdown);
        DaemonThreads.unstarted("listen", listener::run).start();
        return listener;
    }

    private String problem() {
        String down =
                status().stream()
                        .filter(status -> !status.isUp())
                        .map(status -> status.table().name())
                        .collect(Collectors.joining(", "));
        return down.isEmpty() ? "" : "cannot number " + down + " now; the log has the cause";
    }

    private List<TableStatus> status() {
        return tables.stream().map(this::status).toList();
    }

    private TableStatus status(Table table) {
        Numberer numberer = table.numberer;
        CommitListener listener = listeners.get(resources.pool(table.described));
        StallWatch watch = watches.get(table.described.sequenceName());
        Stall stall = watch == null ? null : watch.stall();
        return new TableStatus(
                table.described,
                numberer != null && !numberer.isFailing(),
                listener != null && listener.isListening(),
                table.announced.get(),
                numberer == null ? Summary.EMPTY : numberer.summary(),
                stall != null && stall.concerns(table.described) ? stall : null);
    }
}
