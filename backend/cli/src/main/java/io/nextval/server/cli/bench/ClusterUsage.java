package io.nextval.server.cli.bench;

import io.nextval.server.cli.local.LocalCluster;
import io.nextval.server.cli.local.ServerProcess;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The work that the nodes of a local cluster have done, up to a moment or between two moments.
 *
 * @param entries the log entries of the sequencer groups
 * @param processorNanos the processor time of each node; empty if nothing was measured
 */
public record ClusterUsage(long entries, List<Long> processorNanos) {
    /** For a cluster or database whose nodes cannot be observed. */
    public static final ClusterUsage NONE = new ClusterUsage(0, List.of());

    private static final int TIMEOUT_MILLIS = 10_000;

    /** Each leader counts the entries that it proposes. Group 0 is the catalog. */
    private static final Pattern ENTRIES =
            Pattern.compile("(?m)^nextval_batch_calls_count\\{group=\"[1-9]\\d*\"} (\\d+)$");

    /** Reads the metrics and the processor time of each node. */
    public static ClusterUsage of(LocalCluster cluster) {
        long entries = 0;
        List<Long> processorNanos = new ArrayList<>();
        for (ServerProcess server : cluster.servers()) {
            entries += entries(metrics(server));
            processorNanos.add(
                    ProcessHandle.of(server.pid())
                            .flatMap(process -> process.info().totalCpuDuration())
                            .orElse(Duration.ZERO)
                            .toNanos());
        }
        return new ClusterUsage(entries, processorNanos);
    }

    static long entries(String metrics) {
        return ENTRIES.matcher(metrics)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .sum();
    }

    /** Returns an empty page for a node that does not answer: the load goes on without it. */
    private static String metrics(ServerProcess server) {
        try {
            URLConnection connection =
                    URI.create("http://" + server.member().http() + "/metrics")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream page = connection.getInputStream()) {
                return new String(page.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns this usage plus what was used from {@code before} to {@code after}. */
    ClusterUsage plus(ClusterUsage before, ClusterUsage after) {
        List<Long> sums = new ArrayList<>();
        for (int node = 0; node < after.processorNanos.size(); node++) {
            long earlier = processorNanos.isEmpty() ? 0 : processorNanos.get(node);
            sums.add(earlier + after.processorNanos.get(node) - before.processorNanos.get(node));
        }
        return new ClusterUsage(entries + after.entries - before.entries, sums);
    }

    long busiestNodeNanos() {
        return Collections.max(processorNanos);
    }
}
