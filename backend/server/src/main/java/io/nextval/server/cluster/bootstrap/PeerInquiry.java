package io.nextval.server.cluster.bootstrap;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.raft.PeerClient;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * One question that this node asks each peer before it takes part in any group with it: until a
 * peer has answered, it gets no vote, is asked for none, and no entries of it are taken. A peer
 * that is down is asked when it comes back, and holds up nobody until then. One that has moved is
 * found by this too.
 */
final class PeerInquiry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerInquiry.class);

    /** Peers that run answer at once, and those that are down are not waited for. */
    private static final long FIRST_ANSWERS_MILLIS = 1_000;

    private static final long ASK_AGAIN_MILLIS = 100;
    private static final long ASK_AGAIN_MILLIS_MAX = 1_000;

    private final Peers peers;
    private final ForeignPeers foreign;
    private final ServerTls tls;
    private final Map<String, CompletableFuture<Void>> answered = new TreeMap<>();
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(DaemonThreads.named("peer-inquiry"));

    /** What is asked, and what becomes of the answers. Called by several threads. */
    interface Peers {
        String question(String peer);

        /** Where a peer may be found at the moment. */
        List<HostPort> addresses(String peer);

        /**
         * Says whether to take part with a peer.
         *
         * @param answer empty if the peer is of an older version
         */
        boolean takes(String peer, HostPort at, String answer);
    }

    /** Holds the peers back; before the port serves them. */
    PeerInquiry(
            Collection<String> ids,
            Peers peers,
            ForeignPeers foreign,
            PeerPort port,
            ServerTls tls) {
        this.foreign = foreign;
        this.peers = peers;
        this.tls = tls;
        ids.forEach(id -> answered.put(id, new CompletableFuture<>()));
        port.holdBack(this::admitted);
    }

    private CompletableFuture<Void> admitted(String peer) {
        CompletableFuture<Void> answer = answered.get(peer);
        return answer == null ? begun : CompletableFuture.allOf(answer, begun);
    }

    /** Asks all at the same time, and returns when those that run have answered. */
    void ask() {
        List<CompletableFuture<Void>> first = new ArrayList<>();
        answered.forEach(
                (peer, done) -> {
                    CompletableFuture<Void> tried = new CompletableFuture<>();
                    first.add(tried);
                    threads.execute(() -> ask(peer, done, tried));
                });
        CompletableFuture.allOf(first.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, FIRST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Lets in those that have answered, and the others when they do. */
    void admit() {
        begun.complete(null);
    }

    private void ask(String peer, CompletableFuture<Void> done, CompletableFuture<Void> tried) {
        Map<String, HostPort> places = places(peer);
        PeerClient client = PeerClient.asking(places, tls);
        try {
            long pause = 0;
            while (!ask(client, peer, places, done)) {
                tried.complete(null);
                pause = Math.min(pause + ASK_AGAIN_MILLIS, ASK_AGAIN_MILLIS_MAX);
                TimeUnit.MILLISECONDS.sleep(pause);
                Map<String, HostPort> now = places(peer);
                if (!now.equals(places)) {
                    client.close();
                    places = now;
                    client = PeerClient.asking(places, tls);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            tried.complete(null);
            client.close();
        }
    }

    private Map<String, HostPort> places(String peer) {
        Map<String, HostPort> places = new TreeMap<>();
        peers.addresses(peer).forEach(address -> places.put(peer + " at " + address, address));
        return places;
    }

    /** True if the peer has answered. */
    private boolean ask(
            PeerClient client,
            String peer,
            Map<String, HostPort> addresses,
            CompletableFuture<Void> done) {
        Map<HostPort, UUID> clusters = new LinkedHashMap<>();
        for (Map.Entry<String, HostPort> place : addresses.entrySet()) {
            try {
                String answer = client.questionOrNothing(place.getKey(), peers.question(peer));
                if (!answer.equals(ControlRequestHandler.LATER)) {
                    foreign.searched(peer, Map.of());
                    if (peers.takes(peer, place.getValue(), answer)) {
                        done.complete(null);
                    }
                    return true;
                }
                UUID cluster =
                        NodeIntroduction.parse(
                                        client.question(place.getKey(), NodeIntroduction.QUESTION))
                                .cluster();
                if (cluster != null) {
                    clusters.put(place.getValue(), cluster);
                }
            } catch (IOException | RuntimeException e) { // or the groups here are being opened
                LOG.debug("{} did not answer; retrying", place.getKey(), e);
            }
        }
        foreign.searched(peer, clusters.size() == addresses.size() ? clusters : Map.of());
        return false;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
