package io.nextval.server.endpoint.binary;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.threads.DeferredWakeUps;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Envelope;
import io.nextval.wire.Failure;
import io.nextval.wire.Forwarding;
import io.nextval.wire.Frame;
import io.nextval.wire.FrameType;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.InOrder;
import io.nextval.wire.Ping;
import io.nextval.wire.Pong;
import io.nextval.wire.Retry;
import io.nextval.wire.SaslInitial;
import io.nextval.wire.SaslResponse;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * One client's connection: the handshake, then requests to the {@link RequestHandler}, or bytes to
 * the node that the client has asked for. A protocol violation closes only this connection, with an
 * error. Confined to its event loop.
 */
final class ClientConnection extends SimpleChannelInboundHandler<Envelope>
        implements Handshake.Exit {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);
    private static final long LINGER_MILLIS = 500;

    private static final Failure NO_MEMORY =
            new Failure(
                    SqlState.INSUFFICIENT_RESOURCES,
                    Retry.SAFE,
                    "this node's memory for running statements is exhausted",
                    "",
                    "Retry after a short pause, or give the node a larger heap.",
                    0);
    private static final Failure TOO_MANY_REQUESTS =
            new Failure(
                    SqlState.INSUFFICIENT_RESOURCES,
                    Retry.SAFE,
                    ServerLimits.REQUESTS_PER_CONNECTION.value()
                            + " requests are pending on this connection, which is the limit",
                    "",
                    "Retry after some of them have completed.",
                    0);

    private final ServerIdentity identity;
    private final RequestHandler handler;
    private final ListenerContext shared;
    private final FrameDecoder decoder;
    private final Admission.Place place;
    private final Handshake handshake;
    private @Nullable Outbox outbox;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Future<?> handshakeDeadline;
    private ClientActivity.@Nullable Counts activity;
    private boolean closing;

    ClientConnection(
            ServerIdentity identity,
            RequestHandler handler,
            ListenerContext shared,
            FrameDecoder decoder,
            Admission.Place place) {
        this.identity = identity;
        this.handler = handler;
        this.shared = shared;
        this.decoder = decoder;
        this.place = place;
        this.handshake = new Handshake(shared, this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** The handshake's deadline starts here, whatever the client sends meanwhile. */
    @Override
    public void channelActive(ChannelHandlerContext active) {
        String refusal = place.refusal();
        if (refusal != null && !shared.tls()) {
            goodbye(SqlState.TOO_MANY_CONNECTIONS, refusal);
            return;
        }
        handshakeDeadline =
                active.executor()
                        .schedule(
                                this::handshakeTimeOver,
                                ServerLimits.HANDSHAKE_MILLIS.value(),
                                TimeUnit.MILLISECONDS);
    }

    private void handshakeTimeOver() {
        if (!closing) {
            goodbye(
                    SqlState.PROTOCOL_VIOLATION,
                    "the handshake did not complete within "
                            + ServerLimits.HANDSHAKE_MILLIS.value()
                            + " ms");
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext inactive) {
        closing = true;
        handshake.abandon();
        cancelHandshakeDeadline();
        if (activity != null) {
            activity.disconnect();
        }
        long delayNanos = handshake.nanosUntilRejection(System.nanoTime());
        if (delayNanos > 0) {
            var unused =
                    inactive.executor().schedule(place::leave, delayNanos, TimeUnit.NANOSECONDS);
        } else {
            place.leave();
        }
        inactive.fireChannelInactive();
    }

    private void cancelHandshakeDeadline() {
        if (handshakeDeadline != null) {
            handshakeDeadline.cancel(false);
            handshakeDeadline = null;
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext reading, Envelope envelope) {
        int held = decoder.takeHeld();
        Outbox open = outbox;
        if (closing || open == null || !request(open, envelope, held)) {
            shared.large().give(held);
            if (!closing && open == null) {
                shakeHands(reading, envelope);
            }
        }
    }

    private void shakeHands(ChannelHandlerContext reading, Envelope envelope) {
        String refusal = place.refusal();
        if (refusal != null) {
            goodbye(SqlState.TOO_MANY_CONNECTIONS, refusal);
        } else {
            handshake.receive(reading, envelope.requestId(), envelope.frame());
        }
    }

    /** Returns true if the request now owns the memory reserved for its frame. */
    private boolean request(Outbox open, Envelope envelope, int held) {
        Frame frame = envelope.frame();
        if (frame instanceof Hello
                || frame instanceof SaslInitial
                || frame instanceof SaslResponse
                || frame.type() >= FrameType.WELCOME) {
            goodbye(SqlState.PROTOCOL_VIOLATION, "unexpected frame of type " + frame.type());
            return false;
        } else if (frame instanceof InOrder batch) {
            requestInOrder(open, batch.requests());
            return false;
        }
        ClientCall call = new ClientCall(open, frame, decoder.readNanos(), held);
        Failure refusal = admit(open, call, decoder.frameBytes());
        if (refusal != null) {
            call.reply(envelope.requestId(), refusal);
        } else if (frame instanceof Ping) {
            call.reply(envelope.requestId(), new Pong());
        } else {
            beginCall();
            handler.handle(frame, envelope.requestId(), call);
        }
        return true;
    }

    /** Admits a prefix of the requests, so that none overtakes one that is refused. */
    private void requestInOrder(Outbox open, List<Envelope> requests) {
        if (decoder.frameBytes() > InOrder.BYTES_MAX) {
            goodbye(
                    SqlState.PROTOCOL_VIOLATION,
                    "InOrder has more than " + InOrder.BYTES_MAX + " bytes");
            return;
        }
        List<Request> admitted = new ArrayList<>();
        Failure refusal = null;
        for (Envelope request : requests) {
            ClientCall call = new ClientCall(open, request.frame(), decoder.readNanos(), 0);
            if (refusal == null) {
                refusal = admit(open, call, decoder.frameBytes() / requests.size());
            } else {
                boolean unused = open.begin();
            }
            if (refusal == null) {
                beginCall();
                admitted.add(new Request(request.frame(), request.requestId(), call));
            } else {
                call.reply(request.requestId(), refusal);
            }
        }
        handler.handleInOrder(admitted);
    }

    /** Counts a call until its reply. Returns its refusal, or null. */
    private @Nullable Failure admit(Outbox open, ClientCall call, int frameBytes) {
        if (!open.begin()) {
            return TOO_MANY_REQUESTS;
        }
        return call.takeMemory(shared.statements(), frameBytes) ? null : NO_MEMORY;
    }

    private void beginCall() {
        Objects.requireNonNull(activity).call();
        if (DeferredWakeUps.begin()) {
            // An event loop runs its tasks after it has read all sockets that are ready.
            context().executor().execute(DeferredWakeUps::end);
        }
    }

    @Override
    public void send(int requestId, Frame frame) {
        byte[] bytes = FrameCodec.encode(requestId, frame);
        var unused = context().writeAndFlush(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public void welcome(int requestId, ClientInfo client) {
        UUID cluster = identity.clusterId().get();
        if (cluster == null) {
            goodbye(
                    SqlState.CANNOT_CONNECT_NOW,
                    "this node does not belong to a cluster yet; see its log");
            return;
        }
        place.loggedIn();
        String wanted = handshake.wantedNode();
        if (wanted != null && !wanted.equals(identity.nodeId())) {
            forward(requestId, client, wanted);
            return;
        }
        cancelHandshakeDeadline();
        activity = counted(handshake.isGateway() ? ClientActivity.GATEWAY : "jdbc", client);
        outbox = new Outbox(context().channel(), client, handshake.wantsRefusalsMarked(), shared);
        send(
                requestId,
                new Welcome(
                        client.version(),
                        cluster,
                        identity.nodeId(),
                        identity.version(),
                        WireLimits.FRAME_BYTES_MAX,
                        identity.incarnation()));
        decoder.handshakeDone();
    }

    /** The handshake's deadline also limits the time to connect. */
    private void forward(int requestId, ClientInfo client, String nodeId) {
        var opening = shared.forwarder().connect(context().channel(), nodeId);
        var unused =
                opening.addListener(
                        done -> {
                            if (done.isSuccess()) {
                                relay(requestId, client, opening.getNow());
                            } else if (!closing && context().channel().isActive()) {
                                goodbye(
                                        SqlState.UNABLE_TO_CONNECT,
                                        "cannot forward: " + done.cause().getMessage());
                            }
                        });
    }

    /** This handler stays in the pipeline, but sees only the end of the connection. */
    private void relay(int requestId, ClientInfo client, Channel target) {
        Channel own = context().channel();
        if (closing || !own.isActive()) {
            var unused = target.close();
            return;
        }
        cancelHandshakeDeadline();
        activity = counted(ClientActivity.FORWARDED, client);
        send(requestId, new Forwarding());
        decoder.discard();
        own.pipeline().addBefore(own.pipeline().context(decoder).name(), null, new Relay(target));
        target.pipeline().addLast(new Relay(own));
    }

    private ClientActivity.Counts counted(String protocol, ClientInfo client) {
        return shared.meters()
                .clients()
                .connect(protocol, client.user(), client.applicationName(), client.address());
    }

    /**
     * Sends the error, then closes. Further input is discarded briefly first, because closing with
     * unread bytes would reset the connection and lose the error.
     */
    @Override
    public void goodbye(String sqlState, String reason) {
        ChannelHandlerContext on = context();
        closing = true;
        handshake.abandon();
        decoder.discard();
        LOG.debug("closing {}: {}", on.channel().remoteAddress(), reason);
        byte[] frame = FrameCodec.encode(0, new Goodbye(sqlState, reason));
        var written = on.writeAndFlush(Unpooled.wrappedBuffer(frame));
        if (on.channel() instanceof SocketChannel socket && !shared.tls()) {
            written.addListener(done -> endOutput(socket));
        }
        var unused = on.executor().schedule(() -> close(on), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context, "not in a pipeline");
    }

    private static void endOutput(SocketChannel socket) {
        var unused = socket.shutdownOutput();
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }

    /** A client that does not read its replies is not read from either. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (closing) {
            close(context);
            return;
        }
        Throwable reason = cause instanceof DecoderException ? cause.getCause() : cause;
        if (reason instanceof WireException) {
            goodbye(SqlState.PROTOCOL_VIOLATION, String.valueOf(reason.getMessage()));
        } else if (reason instanceof LimitException limit) {
            goodbye(limit.sqlState(), String.valueOf(limit.getMessage()));
        } else if (reason instanceof IOException || reason instanceof RejectedExecutionException) {
            close(context);
        } else {
            LOG.error("closing {} after an error", context.channel().remoteAddress(), cause);
            close(context);
        }
    }
}
