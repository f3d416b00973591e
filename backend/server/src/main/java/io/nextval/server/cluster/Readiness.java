package io.nextval.server.cluster;

import io.nextval.server.consensus.raft.GroupReplica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The health checks that depend on this node's groups. Each returns the problem, or an empty string
 * if there is none. Its future completes within a second, and never fails. Thread-safe.
 *
 * <p>Readiness has two users with different needs. A load balancer must keep a node while one group
 * is unavailable: that group is unavailable through every node, and removing them all would stop
 * the other groups too. A rolling update must not stop the next node before the restarted one has
 * caught up. So a node first becomes ready when it has caught up in every group, and stays ready
 * while any group answers it. A node cannot catch up in a group that has no leader, so it waits for
 * that group only as long as an election can take.
 */
final class Readiness {
    /** Several election timeouts, and time for a leader to reconnect to a restarted node. */
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String DISK_OVERDUE = "an fsync on the disk of this node is overdue";
    private static final String DIFFERS =
            "a replica on this node differs from a majority of the voters; replace the node";

    private final List<GroupReplica> replicas;
    private final List<GroupHealthProbe> known = new ArrayList<>();
    private final BooleanSupplier diskOverdue;
    private final Supplier<String> bootstrapStatus;
    private volatile boolean wasReady;

    /** When this node last reached no quorum at all, or was behind a group's leader. */
    private volatile long behindNanos = System.nanoTime();

    Readiness(
            List<GroupReplica> replicas,
            BooleanSupplier diskOverdue,
            Supplier<String> bootstrapStatus) {
        this.bootstrapStatus = bootstrapStatus;
        this.diskOverdue = diskOverdue;
        this.replicas = replicas;
    }

    /** A probe for each group, including those that were added since the last call. */
    private synchronized List<GroupHealthProbe> groups() {
        while (known.size() < replicas.size()) {
            known.add(
                    new GroupHealthProbe(
                            replicas.get(known.size()), replicas.get(0), bootstrapStatus));
        }
        return List.copyOf(known);
    }

    /** Why clients of this node cannot draw numbers from every group right now. */
    CompletableFuture<String> missing() {
        return problems(probe());
    }

    /** Why a load balancer should not send clients to this node. */
    CompletableFuture<String> notReady() {
        if (diskOverdue.getAsBoolean()) {
            return CompletableFuture.completedFuture(DISK_OVERDUE);
        } else if (replicas.stream().anyMatch(GroupReplica::diverges)) {
            return CompletableFuture.completedFuture(DIFFERS);
        }
        List<CompletableFuture<String>> probes = probe();
        CompletableFuture<String> verdict =
                problems(probes).thenApply(problems -> isReady(probes) ? "" : problems);
        if (wasReady) { // the first answer decides: a group that hangs must not delay the check
            for (CompletableFuture<String> probe : probes) {
                var unused = probe.thenApply(problem -> problem.isEmpty() && verdict.complete(""));
            }
        }
        return verdict;
    }

    /** As {@link #notReady}, once every group has answered since this node started. */
    CompletableFuture<String> notStarted() {
        return groups().stream().allMatch(GroupHealthProbe::hasCaughtUp) ? notReady() : missing();
    }

    private boolean isReady(List<CompletableFuture<String>> completed) {
        boolean quorum = completed.stream().anyMatch(probe -> probe.join().isEmpty());
        if (!wasReady) {
            List<GroupHealthProbe> awaited =
                    groups().stream().filter(g -> !g.hasCaughtUp()).toList();
            long now = System.nanoTime();
            if (!quorum || awaited.stream().anyMatch(GroupHealthProbe::hasLeader)) {
                behindNanos = now;
            } else if (awaited.isEmpty() || now - behindNanos > ELECTION_NANOS) {
                wasReady = true;
            }
        }
        return quorum && wasReady;
    }

    /** Every probe also advances the first wait, which must not depend on the probe rate. */
    private List<CompletableFuture<String>> probe() {
        List<CompletableFuture<String>> probes =
                groups().stream().map(GroupHealthProbe::missing).toList();
        if (!wasReady) {
            var unused = all(probes).thenRun(() -> isReady(probes));
        }
        return probes;
    }

    private static CompletableFuture<String> problems(List<CompletableFuture<String>> probes) {
        return all(probes)
                .thenApply(
                        done ->
                                probes.stream()
                                        .map(CompletableFuture::join)
                                        .filter(problem -> !problem.isEmpty())
                                        .collect(Collectors.joining("; ")));
    }

    private static CompletableFuture<Void> all(List<CompletableFuture<String>> probes) {
        return CompletableFuture.allOf(probes.toArray(new CompletableFuture<?>[0]));
    }
}
