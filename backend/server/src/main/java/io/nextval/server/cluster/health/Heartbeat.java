package io.nextval.server.cluster.health;

import io.nextval.server.command.ClusterVersion;

import java.util.Set;

/**
 * What a node reports about itself to the other nodes. Apart from {@link Connectivity#CUT_OFF}, its
 * faults do not depend on who leads, so a transfer cannot make its own reversal due.
 *
 * @param version its {@link ClusterVersion}
 * @param heapBytes the heap on which it bases its limits; 0 if it is unknown
 * @param stopping whether it is shutting down
 * @param slowDisk whether its fsyncs are slow or overdue
 * @param warm whether it has finished its warm-up; before that, clients would wait for JIT
 *     compilation
 * @param recovering whether it had a fault as a leader, and is in the hold-off after that
 * @param ready the groups in which it could commit: it has applied the log, and reaches a quorum
 * @param reachesMajority whether a majority of the nodes answers it, so that it can serve clients
 * @param serving the ids of the nodes that answer it, and reach a majority themselves
 * @param silent the ids of the nodes that do not answer its polls. A new node that it does not know
 *     yet is in neither set
 */
public record Heartbeat(
        int version,
        long heapBytes,
        boolean stopping,
        Connectivity connectivity,
        boolean slowDisk,
        boolean warm,
        boolean recovering,
        Set<Integer> ready,
        boolean reachesMajority,
        Set<String> serving,
        Set<String> silent,
        ProcessorUse processors) {
    /** Stands for the heartbeat of a node that has never answered. */
    public static final Heartbeat NONE = starting(ClusterVersion.UNKNOWN, 0);

    /** How well a node is connected to the nodes that serve clients. */
    public enum Connectivity {
        FULL,

        /** It lacks a connection to or from such a node. */
        PARTIAL,

        /** As {@link #PARTIAL}, and it does not reach the catalog's leader. */
        CUT_OFF
    }

    /** The heartbeat of a node that has not started its control plane yet. */
    public static Heartbeat starting(int version, long heapBytes) {
        return builder(version, heapBytes).build();
    }

    /** A builder whose other fields have the values of a {@linkplain #starting starting} node. */
    public static Builder builder(int version, long heapBytes) {
        return new Builder(version, heapBytes);
    }

    /**
     * A copy with only the faults that have lasted, by which a node ranks itself. Its peers see
     * each fault at once, so it never looks better to them than to itself.
     */
    Heartbeat withConfirmedFaults(Connectivity confirmedConnectivity, boolean confirmedSlowDisk) {
        return new Heartbeat(
                version,
                heapBytes,
                stopping,
                confirmedConnectivity,
                confirmedSlowDisk,
                warm,
                recovering,
                ready,
                reachesMajority,
                serving,
                silent,
                processors);
    }

    /** Sets the fields of a heartbeat by name. Not thread-safe. */
    public static final class Builder {
        private final int version;
        private final long heapBytes;
        private boolean stopping;
        private Connectivity connectivity = Connectivity.FULL;
        private boolean slowDisk;
        private boolean warm;
        private boolean recovering;
        private Set<Integer> ready = Set.of();
        private boolean reachesMajority;
        private Set<String> serving = Set.of();
        private Set<String> silent = Set.of();
        private ProcessorUse processors = ProcessorUse.IDLE;

        private Builder(int version, long heapBytes) {
            this.version = version;
            this.heapBytes = heapBytes;
        }

        public Builder stopping(boolean value) {
            stopping = value;
            return this;
        }

        public Builder connectivity(Connectivity value) {
            connectivity = value;
            return this;
        }

        public Builder slowDisk(boolean value) {
            slowDisk = value;
            return this;
        }

        public Builder warm(boolean value) {
            warm = value;
            return this;
        }

        public Builder recovering(boolean value) {
            recovering = value;
            return this;
        }

        public Builder ready(Set<Integer> value) {
            ready = value;
            return this;
        }

        public Builder reachesMajority(boolean value) {
            reachesMajority = value;
            return this;
        }

        public Builder serving(Set<String> value) {
            serving = value;
            return this;
        }

        public Builder silent(Set<String> value) {
            silent = value;
            return this;
        }

        public Builder processors(ProcessorUse value) {
            processors = value;
            return this;
        }

        public Heartbeat build() {
            return new Heartbeat(
                    version,
                    heapBytes,
                    stopping,
                    connectivity,
                    slowDisk,
                    warm,
                    recovering,
                    ready,
                    reachesMajority,
                    serving,
                    silent,
                    processors);
        }
    }
}
