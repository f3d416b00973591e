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
 * @param warm whether it has finished its warm-up; before that, clients would wait for its compiler
 * @param recovering whether it had a fault as a leader, and is in the hold-off after that
 * @param ready the groups in which it could commit: it has applied the log, and reaches a quorum
 * @param reachesMajority whether a majority of the nodes answers it, so that it can serve clients
 * @param serving the ids of the nodes that answer it, and reach a majority themselves
 * @param silent the ids of the nodes that it asks in vain. A node of whose join it has not learned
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
        return new Heartbeat(
                version,
                heapBytes,
                false,
                Connectivity.FULL,
                false,
                false,
                false,
                Set.of(),
                false,
                Set.of(),
                Set.of(),
                ProcessorUse.IDLE);
    }
}
