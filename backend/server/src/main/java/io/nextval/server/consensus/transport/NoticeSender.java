package io.nextval.server.consensus.transport;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.config.HostPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;
import io.nextval.server.threads.Periodic;

import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Sends a {@linkplain PeerPort#NOTICE notice} to the address of every other node, four times a
 * second, whether or not it answers. A node that has forgotten its peers cannot ask them, so they
 * must tell it: see {@code SoleVoterGuard}. Runs on its own event loop.
 *
 * <p>A process that has answered, and whose connection is still open, gets only one notice a
 * second. That one finds a connection whose machine has vanished, before another process at that
 * address has started and stopped listening.
 */
public final class NoticeSender implements AutoCloseable {
    /** The pause between two notices to a node. */
    public static final long PERIOD_MILLIS = 250;

    /**
     * How long a connection attempt or a notice may go unanswered before a new connection is made.
     */
    public static final long ANSWER_MILLIS = 1_000;

    private static final int PERIODS_WHILE_ANSWERING = 4;

    private final EventLoopGroup loop = EventLoops.of("member-notices", 1);
    private final Supplier<Map<String, HostPort>> others;
    private final UnaryOperator<String> notices;
    private final ServerTls tls;
    private final Map<Map.Entry<String, HostPort>, Receiver> receivers = new HashMap<>();

    private long periods;

    private static final class Receiver {
        final PeerConnection connection;
        CompletableFuture<?> answer = CompletableFuture.completedFuture(null);

        Receiver(PeerConnection connection) {
            this.connection = connection;
        }
    }

    /**
     * @param others the current addresses of the other nodes, by peer id; must not block
     * @param notices builds the notice for a peer id; must not block
     */
    public NoticeSender(
            Supplier<Map<String, HostPort>> others, UnaryOperator<String> notices, ServerTls tls) {
        this.others = others;
        this.notices = notices;
        this.tls = tls;
        Periodic.withDelay(loop, "member notices", 0, PERIOD_MILLIS, this::send);
    }

    private void send() {
        boolean toAll = periods++ % PERIODS_WHILE_ANSWERING == 0;
        if (!toAll && !receivers.isEmpty() && allAnswer()) {
            return;
        }
        Set<Map.Entry<String, HostPort>> nodes = Map.copyOf(others.get()).entrySet();
        receivers
                .entrySet()
                .removeIf(
                        known -> {
                            boolean gone = !nodes.contains(known.getKey());
                            if (gone) {
                                known.getValue().connection.close();
                            }
                            return gone;
                        });
        for (Map.Entry<String, HostPort> node : nodes) {
            Receiver receiver = receivers.computeIfAbsent(node, this::connect);
            if (receiver.answer.isDone() && (toAll || !receiver.connection.isAnswering())) {
                StringValue text = StringValue.of(notices.apply(node.getKey()));
                receiver.answer =
                        receiver.connection.asked(
                                PeerCall.QUESTION, text, StringValue.parser(), ANSWER_MILLIS);
            }
        }
    }

    private boolean allAnswer() {
        for (Receiver receiver : receivers.values()) {
            if (!receiver.connection.isAnswering()) {
                return false;
            }
        }
        return true;
    }

    private Receiver connect(Map.Entry<String, HostPort> node) {
        return new Receiver(
                PeerConnection.forNotices(node.getKey(), node.getValue(), tls, loop.next()));
    }

    @Override
    public void close() {
        var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
