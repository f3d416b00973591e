package io.nextval.costs;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the node processes among the descendants of this JVM, and their processor time. It reads
 * the process table, so it also sees the nodes of a script or of {@code nextval demo}, and those
 * that it has {@linkplain #adopt adopted}. Thread-safe.
 */
final class NodeMeter {
    /**
     * Shorter than the life of a node that opens its data. The processor time after the last look
     * is missed.
     */
    private static final long INTERVAL_MILLIS = 500;

    private static final String MAIN_CLASS = "io.nextval.server.Main";

    /** The totals since the meter was created. */
    record Reading(int starts, Duration processorTime) {}

    private final Map<ProcessHandle, Duration> nodes = new HashMap<>();
    private final Set<ProcessHandle> adopted = new HashSet<>();

    /** Creates a meter that keeps looking until the JVM ends. */
    static NodeMeter start() {
        NodeMeter meter = new NodeMeter();
        Thread thread = new Thread(meter::watch, "test-cost-meter");
        thread.setDaemon(true);
        thread.setContextClassLoader(null); // some tests check that their loader is collected
        thread.start();
        return meter;
    }

    /** Includes a process that is no descendant, because its parent has exited. */
    synchronized void adopt(ProcessHandle process) {
        adopted.add(process);
    }

    synchronized Reading read() {
        adopted.removeIf(process -> !process.isAlive());
        adopted.forEach(this::look);
        ProcessHandle.current().descendants().forEach(this::look);
        return new Reading(
                nodes.size(), nodes.values().stream().reduce(Duration.ZERO, Duration::plus));
    }

    private void look(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        if (isNode(info)) {
            info.totalCpuDuration().ifPresent(time -> nodes.put(process, time));
        }
    }

    private static boolean isNode(ProcessHandle.Info info) {
        List<String> arguments = List.of(info.arguments().orElse(new String[0]));
        int main = arguments.indexOf(MAIN_CLASS);
        return info.command().orElse("").endsWith("/java")
                && main >= 0
                && arguments.lastIndexOf("server") == main + 1;
    }

    private void watch() {
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                read();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
