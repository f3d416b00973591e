package io.nextval.server.consensus.timing;

import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.util.TimeDuration;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The metrics registry for Ratis in this process. It records only when entries are fsynced and
 * committed, for {@link LogTimes}, and discards all other metrics. Ratis loads this class as a
 * service, and calls it from all its threads, many times per entry.
 */
public final class RatisTimers extends MetricRegistries {
    /** Ratis' names for a log's metrics registry, and for a timer and a counter in it. */
    private static final String LOG = "log_worker";

    private static final String SYNC = "syncTime";
    private static final String COMMITTED = "stateMachineLogEntryCount";
    private static final Timekeeper.Context UNTIMED = () -> 0;
    private static final Timekeeper IGNORED = () -> UNTIMED;
    private static final LongCounter UNCOUNTED = new Counter(() -> {});

    /** By Ratis' id of the replica, which includes the peer id: a process may run several nodes. */
    private static final Map<String, LogTimes> LOGS = new ConcurrentHashMap<>();

    /** Starts recording the timings of this replica's log. */
    public static void watch(RaftGroupMemberId member, LogTimes log) {
        LOGS.put(member.toString(), log);
    }

    public static void forget(RaftGroupMemberId member, LogTimes log) {
        LOGS.remove(member.toString(), log);
    }

    /** Runs a callback on each increment, and keeps no count. */
    private record Counter(Runnable told) implements LongCounter {
        @Override
        public void inc(long n) {
            told.run();
        }

        @Override
        public void dec(long n) {}

        @Override
        public long getCount() {
            return 0;
        }
    }

    private record Registry(MetricRegistryInfo info) implements RatisMetricRegistry {
        @Override
        public Timekeeper timer(String name) {
            return name.equals(SYNC) && ofLog() ? this::timeSync : IGNORED;
        }

        private Timekeeper.Context timeSync() {
            LogTimes log = LOGS.get(info.getPrefix());
            if (log == null) {
                return UNTIMED;
            }
            long from = System.nanoTime();
            return () -> log.synced(from, System.nanoTime());
        }

        @Override
        public LongCounter counter(String name) {
            return name.equals(COMMITTED) && ofLog() ? new Counter(this::committed) : UNCOUNTED;
        }

        private void committed() {
            LogTimes log = LOGS.get(info.getPrefix());
            if (log != null) {
                log.committed(System.nanoTime());
            }
        }

        private boolean ofLog() {
            return info.getMetricsComponentName().equals(LOG);
        }

        @Override
        public boolean remove(String name) {
            return true;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> gaugeSupplier) {}

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return new Registry(info);
    }

    @Override
    public boolean remove(MetricRegistryInfo key) {
        return true;
    }

    @Override
    public void clear() {}

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.empty();
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.of();
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.of();
    }

    @Override
    public void addReporterRegistration(
            Consumer<RatisMetricRegistry> reporterRegistration,
            Consumer<RatisMetricRegistry> stopReporter) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration consoleReportRate) {}
}
