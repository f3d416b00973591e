package io.nextval.server.consensus.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.nextval.server.config.HostPort;
import io.nextval.server.security.tls.LogRateLimiter;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.security.tls.TlsFailures;

import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLException;

/**
 * This node's connection to one peer: a TCP connection that the first call opens, and that the next
 * call reopens after a failure. Thread-safe; only {@link #ask} blocks. Mutable fields are confined
 * to the event loop, unless they are volatile or atomic.
 *
 * <p>A call has exactly one outcome: its reply, or the failure of the connection. A call without a
 * reply stays pending until {@link #reset}; the caller decides when to give up.
 *
 * <p>A reply to a Raft message counts only if it comes from the peer that this connection is for.
 * If another node answers, the connection closes, and the next one resolves the host name again.
 */
public final class PeerConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);
    private static final int CONNECT_MILLIS = 1_000;

    /** The delay before the next connection attempt, after one has failed. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(RaftTiming.millis(100));

    /** The delay before the next connection attempt, after the wrong node has replied. */
    private static final long WRONG_NODE_PAUSE_NANOS = 5 * PAUSE_NANOS;

    /**
     * How long a wrong node is reported. If this node still needs the peer, it has retried by then.
     */
    private static final long WRONG_NODE_REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Waiting(PeerCall call, PeerReply reply) {}

    private final String name;
    private InetSocketAddress address;
    private final ServerTls tls;
    private final EventLoop loop;
    private final LogRateLimiter gate = new LogRateLimiter();
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private @Nullable Channel channel;
    private @Nullable List<ByteBuf> unsent;
    private long lastCall;
    private boolean closed;
    private volatile boolean onlyNotices;

    /** Whether the peer has answered anything on the open connection. */
    private boolean answered;

    /** The number of calls that are queued for the event loop. Thread-safe. */
    private final AtomicInteger queued = new AtomicInteger();

    /** The earliest time of the next connection attempt. Read by other threads. */
    private volatile long notBeforeNanos;

    /** The node that replied in place of the peer. Other threads read it and its timestamp. */
    private volatile @Nullable WrongNode wrongNode;

    private volatile long wrongNodeNanos;

    public PeerConnection(String name, InetSocketAddress address, ServerTls tls, EventLoop loop) {
        this.name = name;
        this.address = address;
        this.tls = tls;
        this.loop = loop;
        this.notBeforeNanos = System.nanoTime();
    }

    /** A connection that carries only {@linkplain PeerPort#NOTICE notices}. */
    public static PeerConnection forNotices(
            String name, HostPort address, ServerTls tls, EventLoop loop) {
        PeerConnection connection =
                new PeerConnection(name, PeerAddress.of(address.toString()), tls, loop);
        connection.onlyNotices = true;
        return connection;
    }

    /** The event loop that runs the {@link PeerReply} callbacks. */
    public EventLoop loop() {
        return loop;
    }

    /** False during the delay after a failed connection attempt. */
    public boolean worthTrying() {
        return System.nanoTime() - notBeforeNanos >= 0;
    }

    /** Whether a connection is open, and the peer has answered on it. Event loop only. */
    boolean isAnswering() {
        return channel != null && answered;
    }

    /** The node that has recently answered in place of this peer, or null. */
    public @Nullable WrongNode wrongNode() {
        return System.nanoTime() - wrongNodeNanos < WRONG_NODE_REPORT_NANOS ? wrongNode : null;
    }

    /**
     * Sends a request. Requests go out in the order of the calls to this method, across threads.
     */
    public void call(PeerCall call, MessageLite message, PeerReply reply) {
        if (loop.inEventLoop() && queued.get() == 0) {
            send(call, message, reply);
        } else {
            queued.incrementAndGet();
            loop.execute(
                    () -> {
                        queued.decrementAndGet();
                        send(call, message, reply);
                    });
        }
    }

    /**
     * Sends a request and blocks until its reply arrives.
     *
     * @throws IOException if the peer cannot be reached, refuses or does not answer in time
     */
    public <T> T ask(PeerCall call, MessageLite message, Parser<T> parser, long timeoutMillis)
            throws IOException {
        try {
            return asked(call, message, parser, timeoutMillis).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException interrupted = new InterruptedIOException(call + " to " + name);
            interrupted.initCause(e);
            throw interrupted;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw new IOException(call + " to " + name + ": no answer", e);
            }
            throw new IOException(call + " to " + name + ": " + message(e.getCause()), e);
        }
    }

    /**
     * Sends a request without blocking. The future fails for the same reasons as {@link #ask}.
     * After a {@link TimeoutException}, the connection is reset.
     */
    public <T> CompletableFuture<T> asked(
            PeerCall call, MessageLite message, Parser<T> parser, long timeoutMillis) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        call(
                call,
                message,
                new PeerReply() {
                    @Override
                    public void received(ByteBuffer reply) throws IOException {
                        answer.complete(parser.parseFrom(reply));
                    }

                    @Override
                    public void failed(IOException cause) {
                        answer.completeExceptionally(cause);
                    }
                });
        var unused = answer.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
        return answer.whenComplete(
                (reply, failure) -> {
                    if (failure instanceof TimeoutException) {
                        reset("no answer to " + call + " within " + timeoutMillis + " ms");
                    }
                });
    }

    /** Closes the connection if calls are pending, so that all of them fail. */
    public void reset(String why) {
        loop.execute(
                () -> {
                    Channel open = channel;
                    if (open != null && !waiting.isEmpty()) {
                        LOG.atLevel(!onlyNotices && gate.opens("reset") ? Level.INFO : Level.DEBUG)
                                .log("closing the connection to {}: {}", name, why);
                        var unused = open.close();
                    }
                });
    }

    /**
     * Changes the peer's address. Pending calls fail, and the next call connects to the new one.
     */
    public void moveTo(InetSocketAddress moved) {
        loop.execute(
                () -> {
                    address = moved;
                    wrongNode = null;
                    notBeforeNanos = System.nanoTime();
                    broken(new IOException(name + " has changed its address"));
                });
    }

    @Override
    public void close() {
        loop.execute(
                () -> {
                    closed = true;
                    broken(new IOException("this node is stopping"));
                });
    }

    private void send(PeerCall call, MessageLite message, PeerReply reply) {
        if (closed || (channel == null && !worthTrying())) {
            reply.failed(new IOException(name + " cannot be reached"));
            return;
        }
        long number = ++lastCall;
        if (channel == null) {
            connect();
        }
        Channel open = channel;
        if (open == null) {
            reply.failed(new IOException(name + " cannot be reached"));
            return;
        }
        ByteBuf frame = PeerFrames.frame(open.alloc(), call.number, number, message);
        waiting.put(number, new Waiting(call, reply));
        if (unsent != null) {
            unsent.add(frame);
        } else {
            var unused = open.writeAndFlush(frame, open.voidPromise());
        }
    }

    private void connect() {
        unsent = new ArrayList<>();
        answered = false;
        ChannelFuture attempt =
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .resolver(PeerNames.RESOLVER)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                        .handler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel opened) {
                                        encrypt(opened);
                                        PeerFrames.cutFrames(opened.pipeline());
                                        opened.pipeline().addLast(new Replies());
                                    }
                                })
                        .connect(address);
        channel = attempt.channel();
        var unused = attempt.addListener(done -> connected(attempt));
    }

    private void encrypt(Channel opened) {
        if (tls.mutualBetweenNodes()) {
            SslHandler handler =
                    tls.toPeer(opened.alloc(), address.getHostString(), address.getPort());
            if (onlyNotices) {
                ServerTls.offerNotices(handler);
            }
            opened.pipeline().addLast(handler);
        }
    }

    private void connected(ChannelFuture attempt) {
        Channel open = attempt.channel();
        if (open != channel) {
            var unused = open.close();
            return;
        }
        Throwable cause = attempt.cause();
        SslHandler encrypted = open.pipeline().get(SslHandler.class);
        if (cause != null) {
            backOff();
            broken(new IOException(name + " cannot be reached: " + message(cause), cause));
        } else if (encrypted == null) {
            begin(open);
        } else {
            var unused =
                    encrypted
                            .handshakeFuture()
                            .addListener(done -> handshakeCompleted(open, done.cause()));
        }
    }

    private void handshakeCompleted(Channel open, @Nullable Throwable failure) {
        if (open != channel) {
            return;
        }
        if (failure == null) {
            begin(open);
            return;
        }
        backOff();
        String why = tls.describeOutbound(failure);
        log("the TLS handshake with node {} at {} failed: {}", failure);
        broken(new IOException(name + ": TLS failed: " + why, failure));
    }

    private void begin(Channel open) {
        List<ByteBuf> frames = unsent;
        unsent = null;
        write(open, Unpooled.wrappedBuffer(PeerFrames.PREFACE));
        if (frames != null) {
            frames.forEach(frame -> write(open, frame));
        }
        open.flush();
    }

    private void backOff() {
        notBeforeNanos = System.nanoTime() + PAUSE_NANOS;
    }

    private void answeredBy(String other) {
        WrongNode found =
                new WrongNode(name, other, address.getHostString() + ":" + address.getPort());
        wrongNodeNanos = System.nanoTime();
        wrongNode = found;
        notBeforeNanos = wrongNodeNanos + WRONG_NODE_PAUSE_NANOS;
        broken(new IOException("node " + other + " answers at the address of node " + name));
    }

    private void log(String text, Throwable tlsFailure) {
        String why = tls.describeOutbound(tlsFailure);
        if (!onlyNotices && gate.opens(why)) { // the other connections report the same
            LOG.atLevel(TlsFailures.isBrokenOff(tlsFailure) ? Level.INFO : Level.WARN)
                    .log(text, name, address.getHostString() + ":" + address.getPort(), why);
        }
    }

    private void broken(IOException cause) {
        Channel was = channel;
        List<ByteBuf> never = unsent;
        channel = null;
        unsent = null;
        if (was != null) {
            var unused = was.close();
        }
        if (never != null) {
            never.forEach(ByteBuf::release);
        }
        List<Waiting> lost = new ArrayList<>(waiting.values());
        waiting.clear();
        lost.forEach(call -> call.reply().failed(cause));
    }

    private static void write(Channel open, ByteBuf bytes) {
        var unused = open.write(bytes, open.voidPromise());
    }

    private static String message(@Nullable Throwable e) {
        return e == null ? "" : String.valueOf(e.getMessage());
    }

    /** Matches the peer's replies to the pending calls. */
    private final class Replies extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame)
                throws IOException {
            int call = frame.readUnsignedByte();
            answered = true;
            long number = frame.readLong();
            Waiting asked = context.channel() == channel ? waiting.get(number) : null;
            if (asked == null) {
                return;
            }
            String error = call == PeerCall.ERROR ? frame.toString(StandardCharsets.UTF_8) : null;
            if (asked.call().isAddressed()) {
                String sender =
                        error == null
                                ? Misaddressed.senderOfReply(frame.nioBuffer())
                                : Misaddressed.senderOfRefusal(error);
                if (name.equals(sender)) {
                    wrongNode = null;
                } else if (sender != null) {
                    answeredBy(sender);
                    return;
                }
            }
            waiting.remove(number);
            if (error != null) {
                asked.reply().failed(new IOException(error));
            } else {
                asked.reply().received(frame.nioBuffer());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (context.channel() == channel) {
                if (!answered && tls.mutualBetweenNodes()) {
                    backOff(); // a TLS 1.3 server rejects a certificate after the handshake
                }
                broken(new IOException("the connection to " + name + " was closed"));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("connection to {}", name, cause);
            if (context.channel() == channel && cause.getCause() instanceof SSLException refusal) {
                String why = tls.describeOutbound(refusal);
                log("the TLS connection to node {} at {} failed: {}", refusal);
                if (!answered) {
                    backOff();
                }
                broken(new IOException(name + ": TLS failed: " + why, refusal));
            }
            var unused = context.close();
        }
    }
}
