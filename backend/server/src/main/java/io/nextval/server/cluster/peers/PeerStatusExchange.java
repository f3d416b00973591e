package io.nextval.server.cluster.peers;

import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.raft.PeerClient;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.security.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * How the nodes tell one another how they are: this one asks all others at once, and says the same
 * of itself. Connections are made when somebody wants to know, and closed a while after the last
 * question. Any thread; nothing blocks.
 */
public final class PeerStatusExchange implements AutoCloseable {
    /** What a node does right now. */
    public static final String HOW_ARE_YOU = "how are you";

    /** What it saw happen lately. */
    public static final String WHAT_HAPPENED = "what happened";

    /** Which groups it can lead without keeping callers waiting. */
    public static final String WHICH_LEADS = "which leads do you take";

    /** Whether it keeps five voters per group by default. */
    public static final String DEFAULT_VOTERS = "do you keep five voters";

    /** How many bytes of heap it counts on. */
    public static final String WHICH_HEAP = "which heap do you have";

    private static final Set<String> QUESTIONS =
            Set.of(HOW_ARE_YOU, WHAT_HAPPENED, WHICH_HEAP, WHICH_LEADS, DEFAULT_VOTERS);
    private static final long IDLE_SECONDS = 30;

    private final Supplier<Map<String, HostPort>> nodes;
    private final ServerTls tls;
    private final Map<String, Supplier<String>> own = new ConcurrentHashMap<>();
    private @Nullable PeerClient client;
    private Map<String, HostPort> known = Map.of();
    private long questions;
    private boolean closed;

    /**
     * @param nodes where the others are found now, by the names of {@link PeerIds}
     */
    public PeerStatusExchange(Supplier<Map<String, HostPort>> nodes, ServerTls tls) {
        this.nodes = nodes;
        this.tls = tls;
    }

    /** Gives the function that answers a question to this node, in one text; it must be quick. */
    public void answerWith(String question, Supplier<String> text) {
        own.put(question, text);
    }

    /** True if it is one of these questions. */
    public static boolean isOne(String question) {
        return QUESTIONS.contains(question);
    }

    /** What this node says; empty while it has just started. */
    public String answer(String question) {
        Supplier<String> text = own.get(question);
        return text == null ? "" : text.get();
    }

    /**
     * Asks all others one of these questions. By the id of each node there is what it says, empty
     * if it is up and of an older version. A future fails if its node does not answer within the
     * time.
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
        CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS)
                .execute(() -> closeUnlessAsked(last));
        return answers;
    }

    private synchronized void closeUnlessAsked(long last) {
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
