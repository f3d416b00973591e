package io.nextval.server.cluster.peers;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.raft.PeerClient;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.Background;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends status requests to all other nodes, and answers theirs with the registered suppliers.
 * Connections are opened on demand and closed when idle. Thread-safe and non-blocking.
 */
public final class PeerStatusExchange implements AutoCloseable {
    /** Requests a node's current status. */
    public static final String HOW_ARE_YOU = "how are you";

    /** Requests a node's recent events. */
    public static final String WHAT_HAPPENED = "what happened";

    /** Asks which groups a node can lead without delaying clients. */
    public static final String WHICH_LEADS = "which leads do you take";

    /** Asks whether a node's default is five voters per group. */
    public static final String DEFAULT_VOTERS = "do you keep five voters";

    /** Requests the heap size, in bytes, on which a node bases its limits. */
    public static final String WHICH_HEAP = "which heap do you have";

    /** Requests the evidence with which replicas are compared. */
    public static final String REPLICA_EVIDENCE = "replica-evidence";

    private static final Set<String> QUESTIONS =
            Set.of(
                    HOW_ARE_YOU,
                    WHAT_HAPPENED,
                    WHICH_HEAP,
                    WHICH_LEADS,
                    DEFAULT_VOTERS,
                    REPLICA_EVIDENCE);
    private static final long IDLE_SECONDS = 30;

    private final Supplier<Map<String, HostPort>> nodes;
    private final ServerTls tls;
    private final Map<String, Supplier<String>> suppliers = new ConcurrentHashMap<>();
    private @Nullable PeerClient client;
    private Map<String, HostPort> known = Map.of();
    private long questions;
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
     * Sends a request to all other nodes and returns their answers by node id. A node of an older
     * version answers with an empty string. A future fails if its node does not answer in time.
     */
    public synchronized Map<String, CompletableFuture<String>> ask(
            String question, long millisMax) {
        Map<String, CompletableFuture<String>> answers = new TreeMap<>();
        Map<String, HostPort> now = nodes.get();
        if (closed || now.isEmpty()) {
            return answers;
        }
        if (client == null || !now.equals(known)) {
            closeClient();
            client = PeerClient.asking(now, tls);
            known = now;
        }
        PeerClient asked = client;
        now.keySet()
                .forEach(
                        peer ->
                                answers.put(
                                        PeerIds.node(peer),
                                        asked.questioned(peer, question, millisMax)));
        long last = ++questions;
        Background.after(IDLE_SECONDS, TimeUnit.SECONDS).execute(() -> closeIfIdle(last));
        return answers;
    }

    private synchronized void closeIfIdle(long last) {
        if (questions == last) {
            closeClient();
        }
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
