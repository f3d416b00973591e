package io.nextval.server.consensus.transport;

import io.nextval.server.config.HostPort;

import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The port that a node's peers connect to. It is bound before the node knows who it is and stays
 * bound until it ends, so that a port which was found free cannot be taken by somebody else in
 * between. Peers that connect early wait until the node serves them.
 */
public final class PeerPort implements AutoCloseable {
    private static final int BACKLOG = 128;
    private static final CompletableFuture<Void> NOTHING_TO_WAIT_FOR =
            CompletableFuture.completedFuture(null);

    private final ServerSocketChannel socket;
    private final HostPort address;
    private volatile @Nullable PeerList list;
    private volatile @Nullable UnaryOperator<String> answerer;
    private volatile Function<String, CompletableFuture<Void>> heard = peer -> NOTHING_TO_WAIT_FOR;

    private PeerPort(ServerSocketChannel socket, HostPort address) {
        this.socket = socket;
        this.address = address;
    }

    /**
     * Takes a port.
     *
     * @param address with port 0 for any free one
     * @throws IOException if somebody has it, or the host is not of this machine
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

    /** Where it is, with the real port. */
    public HostPort address() {
        return address;
    }

    /** Changes what a peer that asks for this node's list of peers is told. Any thread. */
    public void announce(PeerList announced) {
        list = announced;
    }

    /** What was announced last; any thread. */
    public PeerList list() throws IOException {
        PeerList announced = list;
        if (announced == null) {
            throw new IOException("this node does not know its peers yet");
        }
        return announced;
    }

    /**
     * Has a function answer the questions of other nodes, see {@link PeerClientRpc#question}. It is
     * called by a few threads that may block for a moment.
     */
    public void answerWith(UnaryOperator<String> function) {
        answerer = function;
    }

    public String answer(String question) throws IOException {
        UnaryOperator<String> function = answerer;
        if (function == null) {
            throw new IOException("this node does not accept control requests yet");
        }
        return function.apply(question);
    }

    /**
     * Has this node take no part in any group with a peer, neither by a vote nor by an entry, until
     * the future of that peer's Ratis id completes.
     */
    public void holdBack(Function<String, CompletableFuture<Void>> untilHeard) {
        heard = untilHeard;
    }

    /** Done once this node may take part with the peer. */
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
