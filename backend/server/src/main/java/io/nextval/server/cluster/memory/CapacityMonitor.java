package io.nextval.server.cluster.memory;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.cluster.CapacityWarning;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.memory.MemoryUsage.Kind;
import io.nextval.server.state.view.GroupGrowth;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps this node's {@link CapacityForecast} up to date, and logs its warnings. It has a thread of
 * its own, because a scan of millions of accounts must not delay the {@link BudgetController}.
 */
public final class CapacityMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CapacityMonitor.class);
    private static final long PAUSE_MILLIS_MIN = 2_000;

    /** The pause is this many times as long as a scan, unless a single scan was slow. */
    private static final int SCAN_SHARE = 100;

    private static final long REFUSAL_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long FORECAST_AGAIN_NANOS = TimeUnit.DAYS.toNanos(1);

    private final ClusterView view;

    /** When a refusal (true) and a forecast (false) were last logged. */
    private final Map<Boolean, Long> warnedNanos = new HashMap<>();

    private final ScheduledExecutorService thread;
    private long lastScanNanos;

    /** Starts the thread. */
    public CapacityMonitor(ClusterView view) {
        this.view = view;
        thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("capacity"));
        Periodic.selfPaced(thread, "capacity forecast", this::tick);
    }

    private long tick() {
        long begin = System.nanoTime();
        long wallMillis = view.clock().now().toEpochMilli();
        MemoryReport memory = view.memory();
        MemoryUsage usage = memory.usage();
        List<GroupGrowth> groups = new ArrayList<>();
        if (usage.bytes(Kind.KEYS) + usage.bytes(Kind.ACCOUNTS) + usage.bytes(Kind.COUNTERS) > 0) {
            for (GroupReplica replica : view.replicas()) {
                groups.add(replica.lastKnown(state -> state.memory().growth()).apply(wallMillis));
            }
        }
        CapacityForecast forecast =
                view.capacity().next(groups, memory.budgetBytes() - usage.dataBytes(), wallMillis);
        view.setCapacity(forecast);
        log(forecast.warnings(), true, REFUSAL_AGAIN_NANOS);
        log(forecast.warnings(), false, FORECAST_AGAIN_NANOS);
        long scanNanos = System.nanoTime() - begin;
        long usualNanos = Math.min(scanNanos, lastScanNanos);
        lastScanNanos = scanNanos;
        return Math.max(PAUSE_MILLIS_MIN, TimeUnit.NANOSECONDS.toMillis(SCAN_SHARE * usualNanos));
    }

    private void log(List<CapacityWarning> warnings, boolean refusals, long againNanos) {
        long now = System.nanoTime();
        Long warned = warnedNanos.get(refusals);
        for (CapacityWarning warning : warnings) {
            if (warning.refuses() == refusals && (warned == null || now - warned > againNanos)) {
                warnedNanos.put(refusals, now);
                LOG.warn(
                        "{}",
                        MemoryMonitor.oneLine(warning.text(true) + "; " + warning.advice(true)));
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
