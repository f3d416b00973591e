package io.nextval.server.cluster.control;

import com.sun.management.OperatingSystemMXBean;

import io.nextval.server.cluster.health.ProcessorUse;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures this node's {@link ProcessorUse} while the cluster has load. In a container with a
 * processor limit, the JVM reports the use of that limit. Not thread-safe.
 */
final class ProcessorMeter {
    private static final long SAMPLE_NANOS = 2_000_000_000L;

    /** With fewer commands in a sample, the node does not measure. */
    private static final long COMMANDS_MIN = 500;

    /** The weight of the earlier samples in the clients' share, which must not jump. */
    private static final double DECAY = 0.8;

    private static final String CLIENT_THREADS = "client-io";

    /** Parts of the names of the threads through which every call passes. */
    private static final List<String> CALL_THREADS =
            List.of(CLIENT_THREADS, "peer-io", "StateMachineUpdater");

    private Map<Long, Long> threadNanos = Map.of();
    private long sampleNanos = System.nanoTime();
    private final HostLoad host =
            new HostLoad(Path.of("/proc/stat"), Runtime.getRuntime().availableProcessors());
    private long sampleCommands;
    private double clientNanos;
    private double totalNanos;

    private ProcessorUse latest = ProcessorUse.IDLE;

    /**
     * @param commands how many this node has applied in all groups so far
     */
    ProcessorUse observe(long commands) {
        long now = System.nanoTime();
        if (now - sampleNanos >= SAMPLE_NANOS) {
            latest =
                    commands - sampleCommands < COMMANDS_MIN
                            ? ProcessorUse.IDLE
                            : measure(now - sampleNanos);
            sampleNanos = now;
            sampleCommands = commands;
        }
        return latest;
    }

    private ProcessorUse measure(long elapsedNanos) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)
                || !threads.isThreadCpuTimeSupported()) {
            return ProcessorUse.IDLE;
        }
        Map<Long, Long> before = threadNanos;
        threadNanos = new HashMap<>();
        long busiest = 0;
        clientNanos *= DECAY;

        totalNanos *= DECAY;

        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null) {
                long nanos = threads.getThreadCpuTime(thread.getThreadId());
                threadNanos.put(thread.getThreadId(), nanos);
                long used = Math.max(0, nanos - before.getOrDefault(thread.getThreadId(), nanos));
                totalNanos += (double) used;
                clientNanos += thread.getThreadName().contains(CLIENT_THREADS) ? (double) used : 0;
                if (CALL_THREADS.stream().anyMatch(thread.getThreadName()::contains)) {
                    busiest = Math.max(busiest, used);
                }
            }
        }
        return new ProcessorUse(
                percent(Math.max(system.getCpuLoad(), host.load())),
                percent((double) busiest / elapsedNanos),
                percent(clientNanos / Math.max(1, totalNanos)));
    }

    private static int percent(double share) {
        return (int) Math.max(0, Math.min(100, Math.round(100 * share)));
    }
}
