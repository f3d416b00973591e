package io.nextval.server.soak.testbed;

/**
 * How much the harness asks of a machine with this many cores. All nodes and callers share them,
 * and a node that waits for a processor misses the liveness bound without any bug.
 */
public record Scale(int cores) {
    /** The driver has fewer calls to one group in progress, and queues the others. */
    public static final int DRIVER_SLOTS = 4_096;

    /** The callers of a surge and the nodes that serve them keep this many cores busy. */
    private static final int SURGE_CORES = 2;

    public Scale {
        if (cores < 1) {
            throw new IllegalArgumentException("faults.cores is " + cores + "; use 1 or more");
        }
    }

    /** That of this machine, or that of {@code -Dfaults.cores}, which repeats another's run. */
    public static Scale current() {
        return new Scale(
                Integer.getInteger("faults.cores", Runtime.getRuntime().availableProcessors()));
    }

    /** No node joins a cluster of this size. Five nodes run on any machine. */
    public int nodesMax() {
        return Math.max(5, 2 * cores + 1);
    }

    /** A starting JVM needs a core for itself. */
    public int startsMax() {
        return cores;
    }

    /** Always enough to fill the driver's slots. */
    public int surgeCallers() {
        return DRIVER_SLOTS + 256 * Math.min(cores, 8);
    }

    public boolean startsNodesDuringASurge() {
        return cores > SURGE_CORES;
    }

    @Override
    public String toString() {
        return "%d cores: joins up to %d nodes, %d nodes start at once, surges of %d callers%s"
                .formatted(
                        cores,
                        nodesMax(),
                        startsMax(),
                        surgeCallers(),
                        startsNodesDuringASurge() ? "" : " while no node starts");
    }
}
