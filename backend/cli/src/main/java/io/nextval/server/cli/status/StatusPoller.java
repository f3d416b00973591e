package io.nextval.server.cli.status;

import io.nextval.client.ClientException;
import io.nextval.client.settings.ClientSettings;
import io.nextval.server.cli.connect.ClusterUrl;
import io.nextval.server.cli.connect.NodeProbe;
import io.nextval.server.cli.connect.ProbeSettings;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Moves;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.status.PlannerStatus;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Reads the cluster status from one node, and fails over to the others. One thread polls; any
 * thread may close it.
 */
public final class StatusPoller implements AutoCloseable {
    private static final long EXHAUSTION_REFRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A node collects the status of the others at most once in this time. */
    private static final long REPORT_AGE_MILLIS_MAX = 1_000;

    private static final int CONFIRMATIONS_MAX = 4;

    private static final String UNKNOWN_STATE =
            "the cluster's state is unknown, and it may be serving other clients; check the URL, the login and the network path";

    private final Target target;
    private final ClientSettings settings;

    /** The known node addresses; the one that responded last comes first. */
    private Set<HostPort> addresses;

    /** The probes that the current poll has started. */
    private final Map<HostPort, CompletableFuture<NodeProbe>> probes = new HashMap<>();

    private @Nullable List<Ending> endings;
    private long endingsNanos;
    private volatile @Nullable Connection connection;
    private String cluster = "";

    public StatusPoller(Target target) {
        this.target = target;
        this.settings = ProbeSettings.patient(target);
        this.addresses = new LinkedHashSet<>(ClusterUrl.addresses(target.url()));
    }

    /**
     * Reads the current status.
     *
     * @param probeAll whether to also connect and log in to every node
     * @throws StartupException if no node is reachable or accepts the credentials
     */
    public ClusterStatus poll(boolean probeAll) {
        StringJoiner failures = new StringJoiner("; ");
        String hint = "";
        Deque<HostPort> untried = new ArrayDeque<>(addresses);
        probes.clear();
        while (!untried.isEmpty()) {
            HostPort address = untried.remove();
            if (connection == null && !probes.containsKey(address) && isSlow(address)) {
                untried.add(address); // its probe continues while the others are tried
                continue;
            }
            try {
                return pollAt(address, probeAll);
            } catch (IOException | SQLException e) {
                close();
                failures.add(address + ": " + e.getMessage());
                if (hint.isEmpty() && e.getCause() instanceof ClientException refusal) {
                    hint = target.credentialsHint(refusal.sqlState());
                }
            }
        }
        throw new StartupException(
                StartupException.EXIT_FAILURE,
                "cannot connect to any node of the URL (" + failures + ")" + hint);
    }

    /** Starts a probe, and returns whether it outlasts the usual timeout. */
    private boolean isSlow(HostPort address) {
        return probe(address)
                .handle((answer, failure) -> false)
                .completeOnTimeout(true, ProbeSettings.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private CompletableFuture<NodeProbe> probe(HostPort address) {
        return probes.computeIfAbsent(
                address,
                unprobed ->
                        CompletableFuture.supplyAsync(
                                () -> {
                                    try {
                                        return NodeProbe.of(address, settings);
                                    } catch (IOException e) {
                                        throw new CompletionException(e);
                                    }
                                },
                                task -> DaemonThreads.named("status").newThread(task).start()));
    }

    private NodeProbe awaitProbe(HostPort address) throws IOException {
        try {
            return probe(address).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException unexpected ? unexpected : e;
        }
    }

    private ClusterStatus pollAt(HostPort first, boolean probeAll)
            throws IOException, SQLException {
        HostPort address = first;
        ClusterStatus status = read(address);
        boolean completes = probeAll || status.nodes().stream().allMatch(n -> n.activity() == null);
        if (completes || !status.leaderless().isEmpty()) {
            ClusterCheck check = ClusterCheck.probe(status, target);
            Optional<HostPort> better = check.betterWitness(status);
            if (better.isPresent()) {
                close();
                address = better.get();
                status = read(address);
            }
            status = completes ? check.onto(confirmed(status, check, address)) : status;
        }
        return status.with(endings(connected(address)));
    }

    /**
     * A node that has just died is still up in a cached report, and counts as heard for two more
     * seconds. So a node that failed its probe must send its status afterwards, or stay heard.
     */
    private ClusterStatus confirmed(ClusterStatus first, ClusterCheck check, HostPort address)
            throws IOException, SQLException {
        ClusterStatus status = first;
        boolean doubt = !check.disputed(status).isEmpty();
        for (int i = 0; doubt && i < CONFIRMATIONS_MAX; i++) {
            try {
                Thread.sleep(REPORT_AGE_MILLIS_MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
            status = read(address);
            doubt = !check.disputed(status).stream().allMatch(ClusterStatus.Node::reports);
        }
        return status;
    }

    private ClusterStatus read(HostPort address) throws IOException, SQLException {
        boolean first = connection == null;
        Connection open = connected(address);
        ClusterStatus status = StatusQueries.read(open, cluster, first);
        remember(address, status);
        return status;
    }

    /** Like {@link #poll}, but reports an unreachable cluster as a problem in the status. */
    public ClusterStatus pollOrUnreachable(boolean probeAll) {
        try {
            return poll(probeAll);
        } catch (StartupException e) {
            if (e.exitCode() != StartupException.EXIT_FAILURE) {
                throw e;
            }
            Problem unreachable =
                    new Problem(
                            "no_answer",
                            "the cluster",
                            String.valueOf(e.getMessage()),
                            UNKNOWN_STATE);
            return new ClusterStatus(
                    cluster,
                    "",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(unreachable),
                    Moves.NONE,
                    PlannerStatus.NONE);
        }
    }

    /** Cached, because the forecasts change slowly and the query scans all sequences. */
    private List<Ending> endings(Connection open) {
        long now = System.nanoTime();
        if (endings == null || now - endingsNanos > EXHAUSTION_REFRESH_NANOS) {
            endingsNanos = now;
            try {
                endings = ExhaustionReport.read(open);
            } catch (SQLException e) {
                endings = List.of(); // no quorum, which the problems already report
            }
        }
        return endings;
    }

    private Connection connected(HostPort address) throws IOException, SQLException {
        Connection open = connection;
        if (open == null) {
            // The driver retries for a long time; the probe fails fast.
            cluster = ProbeSettings.clusterId(target, awaitProbe(address).welcome().clusterId());
            open = ProbeSettings.target(address, cluster, target).connect();
            connection = open;
        }
        return open;
    }

    /** Remembers the addresses of all nodes, in case those in the URL fail. */
    private void remember(HostPort answered, ClusterStatus status) {
        Set<HostPort> known = new LinkedHashSet<>(Set.of(answered));
        known.addAll(ClusterUrl.addresses(target.url()));
        status.nodes().forEach(node -> known.add(HostPort.parse(node.address())));
        addresses = known;
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                return; // the connection is discarded anyway
            }
        }
    }
}
