package io.nextval.server.cluster.control;

import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.HeartbeatCodec;
import io.nextval.server.cluster.health.HeartbeatCodec.Timed;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.peers.PeerStatusExchange;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Polls the peers for their heartbeats, and answers their polls. {@link #poll} runs on the {@link
 * Loop}.
 *
 * <p>A follower only replies to its leader, so Raft does not show it that its outgoing connections
 * fail. Polling does.
 */
public final class HeartbeatExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatExchange.class);

    private final PeerStatusExchange others;
    private final UUID cluster;
    private final Loop loop;
    private final ClusterClock clock;

    /** The nodes that have not answered their latest poll yet. */
    private final Set<String> awaited = new HashSet<>();

    HeartbeatExchange(PeerStatusExchange others, UUID cluster, Loop loop, ClusterClock clock) {
        this.others = others;
        this.cluster = cluster;
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Answers the peers' polls from now on.
     *
     * @param address this node's {@link #address}; empty while it belongs to no cluster
     */
    public static void answer(
            PeerStatusExchange others, Supplier<String> address, Supplier<Heartbeat> own) {
        others.answerWith(
                PeerStatusExchange.HEARTBEAT,
                () ->
                        address.get()
                                + " "
                                + HeartbeatCodec.encode(own.get(), System.currentTimeMillis()));
    }

    /** Precedes a heartbeat, so that a node at the address of another is not taken for that one. */
    public static String address(UUID cluster, String node) {
        return cluster + "/" + node;
    }

    void poll(ClusterHealth health, Controller controller) {
        for (String node : health.nodes().keySet()) {
            if (!node.equals(health.self()) && awaited.add(node)) {
                long askedNanos = loop.nanos();
                var unused =
                        ask(node)
                                .thenApply(
                                        answer -> {
                                            clock.received(node, answer.wallMillis(), askedNanos);
                                            return answer.heartbeat();
                                        })
                                .whenComplete(
                                        (heartbeat, failure) ->
                                                loop.after(
                                                        0,
                                                        () ->
                                                                answered(
                                                                        node,
                                                                        heartbeat,
                                                                        failure,
                                                                        controller)));
            }
        }
    }

    private void answered(
            String node, Heartbeat heartbeat, @Nullable Throwable failure, Controller controller) {
        awaited.remove(node);
        if (failure == null) {
            controller.received(node, heartbeat);
        } else {
            LOG.trace("node {} sent no heartbeat", node, failure);
        }
    }

    private CompletableFuture<Timed> ask(String node) {
        long askedNanos = loop.nanos();
        return others.ask(
                        node,
                        PeerStatusExchange.HEARTBEAT,
                        TimeUnit.NANOSECONDS.toMillis(Timing.ANSWER))
                .thenApply(
                        text -> {
                            Timed answer = decode(node, text);
                            others.roundTrips().answered(node, askedNanos, loop.nanos());
                            return answer;
                        });
    }

    private Timed decode(String node, String text) {
        String prefix = address(cluster, node) + " ";
        if (!text.startsWith(prefix)) {
            throw new IllegalArgumentException("another node has answered");
        }
        return HeartbeatCodec.decode(text.substring(prefix.length()));
    }
}
