package io.nextval.server.cluster.peers;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.security.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Sends status requests to all other nodes, and answers theirs with the registered suppliers. It
 * keeps one connection to each node. Thread-safe and non-blocking.
 */
public final class PeerStatusExchange implements AutoCloseable {
    /** Requests a node's current status. */
    public static final String HOW_ARE_YOU = "how are you";

    /** Requests a node's recent events. */
    public static final String WHAT_HAPPENED = "what happened";

    /** Requests the status on which the control plane acts. */
    public static final String HEARTBEAT = "heartbeat";

    /** Requests the evidence with which replicas are compared. */
    public static final String REPLICA_EVIDENCE = "replica-evidence";

    private static final Set<String> QUESTIONS =
            Set.of(HEARTBEAT, HOW_ARE_YOU, WHAT_HAPPENED, REPLICA_EVIDENCE);

    private final Supplier<Map<String, HostPort>> nodes;
    private final ServerTls tls;
    private final Map<String, Supplier<String>> suppliers = new ConcurrentHashMap<>();
    private final RoundTrips roundTrips = new RoundTrips();
    private @Nullable PeerClient client;
    private Map<String, HostPort> known = Map.of();

    private boolean closed;

    /**
     * @param nodes the current addresses of the other nodes, by {@linkplain PeerIds peer id}
     */
    public PeerStatusExchange(Supplier<Map<String, HostPort>> nodes, ServerTls tls) {
        this.nodes = nodes;
        this.tls = tls;
    }

    /** Registers the supplier of this node's answer to a request. The supplier must be fast. */
    public void answerWith(String question, Supplier<String> text) {
        suppliers.put(question, text);
    }

    /** The round trips to the other nodes, as the polls for their heartbeats have measured them. */
    public RoundTrips roundTrips() {
        return roundTrips;
    }

    /** True if the text is one of the requests that this class defines. */
    public static boolean isStatusRequest(String question) {
        return QUESTIONS.contains(question);
    }

    /** Returns this node's answer; empty if no supplier is registered yet. */
    public String answer(String question) {
        Supplier<String> text = suppliers.get(question);
        return text == null ? "" : text.get();
    }

    /**
     * Sends a request to all other nodes and returns their answers by node id. A node that is
     * starting answers with an empty string. A future fails if its node does not answer in time.
     */
    public synchronized Map<String, CompletableFuture<String>> ask(
            String question, long millisMax) {
        Map<String, CompletableFuture<String>> answers = new TreeMap<>();
        PeerClient asked = connect();
        if (asked != null) {
            known.keySet()
                    .forEach(
                            peer ->
                                    answers.put(
                                            PeerIds.node(peer),
                                            asked.questioned(peer, question, millisMax)));
        }
        return answers;
    }

    /** Sends a request to one node, as {@link #ask(String, long)} does. */
    public synchronized CompletableFuture<String> ask(
            String node, String question, long millisMax) {
        PeerClient asked = connect();
        for (String peer : known.keySet()) {
            if (asked != null && PeerIds.node(peer).equals(node)) {
                return asked.questioned(peer, question, millisMax);
            }
        }
        return CompletableFuture.failedFuture(
                new IOException("no address of node " + node + " is known"));
    }

    /** The client for the current addresses; null if there is no other node, or this is closed. */
    private @Nullable PeerClient connect() {
        Map<String, HostPort> now = closed ? Map.of() : nodes.get();
        if (!now.equals(known)) {
            closeClient();
            client = now.isEmpty() ? null : PeerClient.asking(now, tls);
            known = now;
        }
        return client;
    }

    private void closeClient() {
        PeerClient open = client;
        client = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeClient();
    }
}
