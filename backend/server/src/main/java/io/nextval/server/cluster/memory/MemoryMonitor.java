package io.nextval.server.cluster.memory;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.cluster.MemoryReport.Limit;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.view.SequenceMemory;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Builds the {@link MemoryReport} and logs its warnings. Called by the thread of {@link
 * BudgetController}. It must not run on an event loop: near a limit, it periodically scans every
 * sequence.
 */
final class MemoryMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryMonitor.class);
    private static final int SEQUENCES_NAMED = 3;
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long WARN_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final List<GroupReplica> replicas;
    private final Map<Limit, Long> warnedNanos = new EnumMap<>(Limit.class);
    private List<SequenceMemory> largest = List.of();
    private long searchedNanos;

    MemoryMonitor(List<GroupReplica> replicas) {
        this.replicas = replicas;
    }

    MemoryReport report(HeapPlan plan, CapacityForecast capacity) {
        MemoryReport report =
                MemoryReport.of(
                        plan,
                        replicas.stream().map(m -> m.lastKnown(MemoryReport.Group::of)).toList());
        long now = System.nanoTime();
        List<Limit> near = report.near();
        if (near.isEmpty()) {
            largest = List.of();
        } else if (largest.isEmpty() || now - searchedNanos > SEARCH_NANOS) {
            largest = search();
            searchedNanos = now;
        }
        report = report.with(largest);
        for (Limit limit : near) {
            Long warned = warnedNanos.get(limit);
            if (warned == null || now - warned > WARN_AGAIN_NANOS) {
                warnedNanos.put(limit, now);
                String text =
                        MemoryReport.naming(
                                report.warning(limit), report.largest(limit), any -> true);
                String advice = limit == Limit.DATA ? capacity.advice(true) : limit.advice();
                LOG.warn("{}", oneLine(text + "; " + advice));
            }
        }
        return report;
    }

    /** The name of a sequence must not forge a line of the log. */
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }

    private List<SequenceMemory> search() {
        List<SequenceMemory> found = new ArrayList<>();
        for (GroupReplica replica : replicas) {
            found.addAll(replica.lastKnown(state -> state.memory().largest(SEQUENCES_NAMED)).get());
        }
        return found.stream().sorted(SequenceMemory.LARGEST_FIRST).limit(SEQUENCES_NAMED).toList();
    }
}
