package io.nextval.client;

import io.nextval.client.connection.Handshake;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Race;
import io.nextval.client.connection.Resolver;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;

/**
 * Asks the hosts of a URL which cluster they belong to, when a client starts. If they disagree,
 * each client would use whichever answers first, and two clusters would issue the same numbers. A
 * host that is down, slow or refuses the login does not count, and delays the start only briefly.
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
        List<Race> races =
                settings.endpoints().stream()
                        .distinct()
                        .filter(host -> !host.equals(first.endpoint()))
                        .map(host -> ask(host, end))
                        .toList();
        Map<UUID, StringJoiner> clusters = new LinkedHashMap<>();
        note(first, clusters);
        for (Race race : races) {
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
                            + ". Stop the node that does not belong, remove its host from the URL, or set clusterId");
        }
    }

    private Race ask(Endpoint host, long endNanos) {
        return Race.start(
                List.of(host),
                resolver,
                (endpoint, address, attempt) ->
                        Handshake.open(endpoint, address, settings, attempt, endNanos),
                link -> link.close(new IOException("only its cluster id was needed")),
                WAIT_NANOS / 2,
                endNanos);
    }

    private static void note(@Nullable Link link, Map<UUID, StringJoiner> clusters) {
        if (link != null && !link.welcome().clusterId().equals(Cluster.UNKNOWN)) {
            clusters.computeIfAbsent(link.welcome().clusterId(), id -> new StringJoiner(", "))
                    .add(link.endpoint().toString());
        }
    }
}
