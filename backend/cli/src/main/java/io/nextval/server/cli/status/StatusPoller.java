package io.nextval.server.cli.status;

import io.nextval.client.settings.ClientSettings;
import io.nextval.server.cli.connect.ClusterUrl;
import io.nextval.server.cli.connect.NodeProbe;
import io.nextval.server.cli.connect.ProbeSettings;
import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * Asks a node how the cluster is, as often as it is wanted; if that node does not answer, another
 * one. One thread looks; any may close it.
 */
public final class StatusPoller implements AutoCloseable {
    private static final long ENDINGS_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String url;
    private final @Nullable String user;
    private final Map<String, String> environment;
    private final ClientSettings settings;

    /** Where nodes may answer; the one that did last comes first. */
    private Set<HostPort> addresses;

    private @Nullable List<Ending> endings;
    private long endingsNanos;
    private volatile @Nullable Connection connection;
    private String cluster = "";

    public StatusPoller(String url, @Nullable String user, Map<String, String> environment) {
        this.url = url;
        this.user = user;
        this.environment = environment;
        this.settings = ProbeSettings.of(url, user, environment);
        this.addresses = new LinkedHashSet<>(ClusterUrl.addresses(url));
    }

    /**
     * Looks.
     *
     * @param everywhere whether each node is asked itself too, for which it must be logged in to
     * @throws StartupException if no node answers
     */
    public ClusterStatus now(boolean everywhere) {
        StringJoiner refusals = new StringJoiner("; ");
        for (HostPort address : List.copyOf(addresses)) {
            try {
                Connection open = connected(address);
                ClusterStatus status = StatusQueries.read(open, cluster);
                remember(address, status);
                boolean older = status.nodes().stream().allMatch(n -> n.activity() == null);
                return (everywhere || older ? ClusterCheck.complete(status, settings) : status)
                        .with(endings(open));
            } catch (IOException | SQLException e) {
                close();
                refusals.add(address + ": " + e.getMessage());
            }
        }
        throw new StartupException(
                StartupException.EXIT_FAILURE, "no node of the URL answers (" + refusals + ")");
    }

    /** The same for whoever goes on looking: if no node answers, that is what is not well. */
    public ClusterStatus orSilence(boolean everywhere) {
        try {
            return now(everywhere);
        } catch (StartupException e) {
            if (e.exitCode() != StartupException.EXIT_FAILURE) {
                throw e;
            }
            Problem silence =
                    new Problem("no_answer", "the cluster", String.valueOf(e.getMessage()), "");
            return new ClusterStatus(
                    cluster,
                    "",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(silence));
        }
    }

    /** They change slowly, and there may be many sequences. */
    private List<Ending> endings(Connection open) {
        long now = System.nanoTime();
        if (endings == null || now - endingsNanos > ENDINGS_NANOS) {
            endingsNanos = now;
            try {
                endings = ExhaustionReport.read(open);
            } catch (SQLException e) {
                endings = List.of(); // without a majority, of which the problems tell
            }
        }
        return endings;
    }

    private Connection connected(HostPort address) throws IOException, SQLException {
        Connection open = connection;
        if (open == null) {
            // The driver tries for long; this tells in a moment whether somebody is there.
            cluster = NodeProbe.of(address, settings).welcome().clusterId().toString();
            open = ProbeSettings.target(address, url, user, environment).connect();
            connection = open;
        }
        return open;
    }

    /** Nodes that the URL does not name may be the only ones that are left one day. */
    private void remember(HostPort answered, ClusterStatus status) {
        Set<HostPort> known = new LinkedHashSet<>(Set.of(answered));
        known.addAll(ClusterUrl.addresses(url));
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
                return; // it is of no use any more
            }
        }
    }
}
