package io.nextval.server.cluster.bootstrap;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request to each peer at startup, and blocks Raft traffic with a peer until it has
 * answered: no votes are granted or requested, and none of its entries are accepted. {@link
 * StaleDataDirectoryGuard} supplies the request. Each peer is polled by its own thread.
 *
 * <p>A peer that is down delays no other peer, and is asked when it returns. Polling also finds a
 * peer whose address has changed. A node that the directory does not list may have joined after a
 * copy was taken, so it is asked too, and its messages fail until then.
 *
 * <p>Each peer is also asked for its release, until it has reported one that is not {@linkplain
 * OldPeers too old}.
 */
final class PeerInquiry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerInquiry.class);

    /** How long the start waits for answers. Running peers answer well within this time. */
    private static final long FIRST_ANSWERS_MILLIS = 1_000;

    private static final int PEERS_MAX = 256;
    private static final long ASK_AGAIN_MILLIS = 100;
    private static final long ASK_AGAIN_MILLIS_MAX = 1_000;

    private final Peers peers;
    private final ForeignPeers foreign;
    private final OldPeers old;
    private final ServerTls tls;
    private final Map<String, CompletableFuture<Void>> answered = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(DaemonThreads.named("peer-inquiry"));

    /** Supplies the requests and evaluates the answers. Called by several threads. */
    interface Peers {
        String question(String peer);

        /** The addresses at which a peer may currently be reachable. */
        List<HostPort> addresses(String peer);

        /** Returns whether Raft traffic with the peer may begin. */
        boolean accepts(String peer, HostPort at, String answer);
    }

    /** Blocks traffic with the peers. Must be called before the port accepts connections. */
    PeerInquiry(
            Collection<String> ids,
            Peers peers,
            ForeignPeers foreign,
            OldPeers old,
            PeerPort port,
            ServerTls tls) {
        this.foreign = foreign;
        this.old = old;
        this.peers = peers;
        this.tls = tls;
        ids.forEach(id -> answered.put(id, new CompletableFuture<>()));
        port.holdBack(this::admitted);
    }

    private CompletableFuture<Void> admitted(String peer) {
        CompletableFuture<Void> answer = answered.get(peer);
        if (old.includes(peer)) {
            return refusal("the sender runs a release that is too old for this node; upgrade it");
        }
        return answer == null
                ? refusal("this node does not know the sender")
                : CompletableFuture.allOf(answer, begun);
    }

    private static CompletableFuture<Void> refusal(String reason) {
        CompletableFuture<Void> refusal =
                new CompletableFuture<>(); // slow, because a leader retries at once
        CompletableFuture.delayedExecutor(ASK_AGAIN_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> refusal.completeExceptionally(new IOException(reason)));
        return refusal;
    }

    /** Asks a peer that was not known at the start, unless that has been done. Never blocks. */
    void include(String peer) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (begun.isDone()
                && answered.size() < PEERS_MAX
                && answered.putIfAbsent(peer, done) == null) {
            try {
                threads.execute(() -> ask(peer, done, new CompletableFuture<>()));
            } catch (RejectedExecutionException e) {
                LOG.debug("this node is stopping", e);
            }
        }
    }

    boolean includes(String peer) {
        return answered.containsKey(peer);
    }

    /** Asks all peers concurrently, and returns once the running ones have answered. */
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

    /** Admits the peers that have answered, and each other peer as soon as it does. */
    void admit() {
        begun.complete(null);
    }

    private void ask(String peer, CompletableFuture<Void> done, CompletableFuture<Void> tried) {
        Map<String, HostPort> candidates = Map.of();
        PeerClient client = null;
        try {
            long pause = 0;
            while (true) {
                // The address of a peer that was not known at the start may come later.
                Map<String, HostPort> now = candidates(peer);
                if (!now.isEmpty() && !now.equals(candidates)) {
                    close(client);
                    candidates = now;
                    client = PeerClient.asking(candidates, tls);
                }
                if (client != null && ask(client, peer, candidates, done)) {
                    return;
                }
                tried.complete(null);
                pause = Math.min(pause + ASK_AGAIN_MILLIS, ASK_AGAIN_MILLIS_MAX);
                TimeUnit.MILLISECONDS.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            tried.complete(null);
            close(client);
        }
    }

    private static void close(@Nullable PeerClient client) {
        if (client != null) {
            client.close();
        }
    }

    private Map<String, HostPort> candidates(String peer) {
        Map<String, HostPort> candidates = new TreeMap<>();
        peers.addresses(peer).forEach(address -> candidates.put(peer + " at " + address, address));
        return candidates;
    }

    /** True if the peer need not be asked again. */
    private boolean ask(
            PeerClient client,
            String peer,
            Map<String, HostPort> addresses,
            CompletableFuture<Void> done) {
        Map<HostPort, UUID> clusters = new LinkedHashMap<>();
        for (Map.Entry<String, HostPort> candidate : addresses.entrySet()) {
            try {
                String answer = client.question(candidate.getKey(), peers.question(peer));
                if (!answer.equals(ControlRequestHandler.LATER)) {
                    foreign.searched(peer, Map.of());
                    if (!done.isDone() && !peers.accepts(peer, candidate.getValue(), answer)) {
                        return true;
                    }
                    String release = OldPeers.releaseOf(client, candidate.getKey());
                    old.reported(peer, release);
                    if (old.includes(peer)) {
                        return false;
                    }
                    done.complete(null);
                    return !release.isEmpty();
                }
                UUID cluster =
                        NodeIntroduction.parse(
                                        client.question(
                                                candidate.getKey(), NodeIntroduction.QUESTION))
                                .cluster();
                if (cluster != null) {
                    clusters.put(candidate.getValue(), cluster);
                }
            } catch (IOException
                    | RuntimeException e) { // also while the local groups are being opened
                LOG.debug("{} did not answer; retrying", candidate.getKey(), e);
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
