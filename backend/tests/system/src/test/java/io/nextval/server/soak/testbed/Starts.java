package io.nextval.server.soak.testbed;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Limits how many nodes start at once. Used by one thread, the test's. */
final class Starts {
    /** A node that does not answer by then is waiting for its peers or its disk. */
    private static final Duration START_MAX = Duration.ofSeconds(10);

    private record Start(NodeProcess node, long nanos) {
        boolean isOver() {
            return !node.running()
                    || System.nanoTime() - nanos > START_MAX.toNanos()
                    || TestCluster.topology(node).isPresent();
        }
    }

    private final int startsMax;
    private final List<Start> starting = new ArrayList<>();

    Starts(int startsMax) {
        this.startsMax = startsMax;
    }

    /** Waits for the node's turn, but not until it answers. */
    void start(NodeProcess node) {
        starting.removeIf(start -> start.node().equals(node));
        if (starting.size() >= startsMax) {
            Patience.within(START_MAX, () -> starting.removeIf(Start::isOver));
        }
        node.start();
        starting.add(new Start(node, System.nanoTime()));
    }
}
