package io.nextval.server.consensus.transport;

import io.nextval.server.config.HostPort;

import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The Raft port, to which a node's peers connect. It is bound before the node knows its identity,
 * and stays bound until the node stops, so that no other process can take the port in between.
 * Peers that connect early wait until the node accepts connections.
 */
public final class PeerPort implements AutoCloseable {
    /** The prefix of a control request that is a notice: its sender expects no answer. */
    public static final String NOTICE = "notice ";

    private static final int BACKLOG = 128;
    private static final CompletableFuture<Void> NOTHING_TO_WAIT_FOR =
            CompletableFuture.completedFuture(null);

    private final ServerSocketChannel socket;
    private final HostPort address;
    private volatile @Nullable PeerList list;
    private volatile Consumer<String> noticed = notice -> {};
    private volatile @Nullable UnaryOperator<String> answerer;
    private volatile Set<String> quick = Set.of();
    private volatile Function<String, CompletableFuture<Void>> heard = peer -> NOTHING_TO_WAIT_FOR;

    private PeerPort(ServerSocketChannel socket, HostPort address) {
        this.socket = socket;
        this.address = address;
    }

    /**
     * Binds the port.
     *
     * @param address port 0 selects any free port
     * @throws IOException if the port is in use, or the host is not an address of this machine
     */
    public static PeerPort bind(HostPort address) throws IOException {
        InetSocketAddress resolved = address.toSocketAddress();
        if (resolved.isUnresolved()) {
            throw new UnknownHostException("the host " + address.host() + " is unknown");
        }
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.bind(resolved, BACKLOG);
            return new PeerPort(socket, address.withPort(socket.socket().getLocalPort()));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The bound address, with the actual port number. */
    public HostPort address() {
        return address;
    }

    /** Sets the reply to requests for this node's list of peers. Thread-safe. */
    public void announce(PeerList announced) {
        list = announced;
    }

    /** The list that was announced last. Thread-safe. */
    public PeerList list() throws IOException {
        PeerList announced = list;
        if (announced == null) {
            throw new IOException("this node does not know its peers yet");
        }
        return announced;
    }

    /**
     * Sets the handler for the control requests of other nodes, see {@link PeerClientRpc#question}.
     * It runs on a small thread pool, and may block briefly.
     */
    public void answerWith(UnaryOperator<String> function) {
        answerer = function;
    }

    /** Sets the receiver of {@linkplain #NOTICE notices}. It must not block. */
    public void onNotice(Consumer<String> receiver) {
        noticed = receiver;
    }

    /** Names the control requests whose handler never blocks. */
    public void answerAtOnce(Set<String> questions) {
        quick = questions;
    }

    /** Whether an event loop may call {@link #answer} for this request. */
    public boolean answersAtOnce(String question) {
        return question.startsWith(NOTICE) || quick.contains(question);
    }

    public String answer(String question) throws IOException {
        if (question.startsWith(NOTICE)) {
            noticed.accept(question);
            return "";
        }
        UnaryOperator<String> function = answerer;
        if (function == null) {
            throw new IOException("this node does not accept control requests yet");
        }
        return function.apply(question);
    }

    /**
     * Sets a function that returns a future for each peer id. Until that future completes, this
     * node neither grants nor requests that peer's vote, and accepts no log entries from it, in any
     * group.
     */
    public void holdBack(Function<String, CompletableFuture<Void>> untilHeard) {
        heard = untilHeard;
    }

    /** Completes when Raft traffic with the peer may begin, see {@link #holdBack}. */
    public CompletableFuture<Void> heard(ByteString peer) {
        return heard.apply(peer.toStringUtf8());
    }

    public ServerSocketChannel socket() {
        return socket;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(address + " cannot be closed", e);
        }
    }
}
