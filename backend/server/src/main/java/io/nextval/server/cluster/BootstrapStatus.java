package io.nextval.server.cluster;

import io.nextval.server.cluster.control.Controller;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.planner.BootstrapRules;
import io.nextval.server.consensus.raft.GroupReplica;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/** Tells operators and clients which nodes a new cluster waits for. */
final class BootstrapStatus {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapStatus.class);

    /** On a busy machine, nodes that are running take several seconds to register. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final GroupReplica catalog;
    private final Controller controller;
    private long warnNanos = System.nanoTime() + PATIENCE_NANOS;

    BootstrapStatus(GroupReplica catalog, Controller controller) {
        this.catalog = catalog;
        this.controller = controller;
    }

    /** Why this node's replica of the catalog has no slot map. Thread-safe. */
    String text() {
        String obstacle = obstacle();
        return obstacle.isEmpty() ? "the catalog has no slots yet" : obstacle;
    }

    /** Logs a warning if the wait lasts. Called by the maintenance thread. */
    void tick() {
        String obstacle = obstacle();
        if (obstacle.isEmpty()) {
            warnNanos = System.nanoTime() + PATIENCE_NANOS;
        } else if (System.nanoTime() - warnNanos > 0) {
            warnNanos = System.nanoTime() + REPEAT_NANOS;
            LOG.warn("this cluster issues no numbers yet: {}", obstacle);
        }
    }

    private String obstacle() {
        ClusterHealth health = controller.health();
        return health == null || !catalog.state().slots().isEmpty() || !catalog.keepsUp()
                ? ""
                : BootstrapRules.obstacle(catalog.state().knownNodes(), health);
    }
}
