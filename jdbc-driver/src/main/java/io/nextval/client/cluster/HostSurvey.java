package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.Threads;
import io.nextval.client.connection.Handshake;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Race;
import io.nextval.client.connection.Resolver;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Asks every address of every host of a URL for its cluster, when a client starts. If they
 * disagree, each client would use whichever answers first, and two clusters would issue the same
 * numbers. An address that is down, slow or refuses the login does not count, and delays the start
 * only briefly.
 */
final class HostSurvey {
    private static final long WAIT_NANOS = 500_000_000;

    private final ClientSettings settings;
    private final Resolver resolver;

    HostSurvey(ClientSettings settings, Resolver resolver) {
        this.settings = settings;
        this.resolver = resolver;
    }

    /**
     * Does nothing if the URL pins a cluster.
     *
     * @param first the link to the host that has answered first
     * @throws ClientException 08001 if the hosts belong to different clusters
     */
    void run(Link first, long deadlineNanos) throws ClientException {
        if (settings.clusterId() != null) {
            return;
        }
        long end = System.nanoTime() + Math.min(WAIT_NANOS, deadlineNanos - System.nanoTime());
        List<CompletableFuture<List<Race>>> asked =
                settings.endpoints().stream()
                        .distinct()
                        .map(host -> askAll(host, first, end))
                        .toList();
        Map<UUID, StringJoiner> clusters = new LinkedHashMap<>();
        note(first, clusters);
        for (Race race : asked.stream().flatMap(host -> host.join().stream()).toList()) {
            try {
                note(race.await(end), clusters);
            } catch (IOException | ClientException e) {
                // The calls report why they cannot use a node, if they need it.
            }
        }
        if (clusters.size() > 1) {
            StringJoiner all = new StringJoiner("; ");
            clusters.forEach((id, hosts) -> all.add("cluster " + id + " at " + hosts));
            throw new ClientException(
                    "08001",
                    Retry.NEVER,
                    "the hosts of the URL belong to different clusters, which could issue the same numbers: "
                            + all
                            + ". Stop the node that does not belong, remove its host from the URL or its address from the name, or set clusterId");
        }
    }

    /** Starts a race for each address. Returns none if the lookup fails or takes too long. */
    private CompletableFuture<List<Race>> askAll(Endpoint host, Link first, long endNanos) {
        InetAddress known = host.equals(first.endpoint()) ? first.address() : null;
        if (known != null && host.isLiteral(known)) {
            return CompletableFuture.completedFuture(List.of());
        }
        CompletableFuture<List<Race>> races = new CompletableFuture<>();
        Future<?> timer =
                Threads.later(
                        (endNanos - System.nanoTime()) / 1_000_000,
                        () -> races.complete(List.of()));
        Threads.execute(
                "nextval-lookup",
                () -> {
                    try {
                        races.complete(
                                resolver.addresses(host.host(), endNanos).stream()
                                        .distinct()
                                        .filter(address -> !address.equals(known))
                                        .map(address -> ask(host, address, endNanos))
                                        .toList());
                    } catch (IOException e) {
                        races.complete(List.of());
                    }
                    timer.cancel(false);
                });
        return races;
    }

    private Race ask(Endpoint host, InetAddress only, long endNanos) {
        return Race.start(
                List.of(host),
                (name, deadline) -> List.of(only),
                (endpoint, address, attempt) ->
                        Handshake.open(endpoint, address, settings, attempt, endNanos),
                link -> link.close(new IOException("only its cluster id was needed")),
                WAIT_NANOS / 2,
                endNanos);
    }

    private static void note(@Nullable Link link, Map<UUID, StringJoiner> clusters) {
        if (link != null && !link.welcome().clusterId().equals(Cluster.UNKNOWN)) {
            clusters.computeIfAbsent(link.welcome().clusterId(), id -> new StringJoiner(", "))
                    .add(link.endpoint().describe(link.address()));
        }
    }
}
