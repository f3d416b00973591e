package io.nextval.server.fault;

import io.nextval.testkit.Health;
import io.nextval.testkit.NodeProcess;

import java.net.URI;

/** Reads the metrics of a node's consistency check and clock. */
final class Metrics {
    private Metrics() {}

    static long comparisons(NodeProcess node) {
        return value(node, "nextval_replica_comparisons_total");
    }

    static long problems(NodeProcess node, String kind) {
        return value(node, "nextval_consistency_problems{kind=\"" + kind + "\"}");
    }

    static long clockOffsetSeconds(NodeProcess node) {
        return value(node, "nextval_clock_offset_seconds");
    }

    private static long value(NodeProcess node, String series) {
        return Health.at(URI.create("http://127.0.0.1:" + node.address().httpPort() + "/metrics"))
                .text()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .map(line -> (long) Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }
}
