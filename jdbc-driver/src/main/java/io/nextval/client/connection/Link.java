package io.nextval.client.connection;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Envelope;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.InOrder;
import io.nextval.wire.Ping;
import io.nextval.wire.Welcome;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A connection to one node. {@link #start} sends a request, and {@link #await} waits until its
 * exchange ends. Thread-safe.
 *
 * <p>One of the waiting threads has the <em>reader role</em>: it reads the socket, ends the
 * exchanges of all threads, and passes the role on when its own exchange has ended. A single caller
 * therefore needs no other thread.
 *
 * <p><b>Invariant:</b> while an exchange is in the table, either a thread has the role, or the
 * waiter of one such exchange has been unparked since the role became free and will take it. It
 * holds for three reasons:
 *
 * <ol>
 *   <li>A waiter publishes its exchange before it tries to take the role, and a reader frees the
 *       role before it scans the table, so one of the two sees the other.
 *   <li>A thread that leaves {@link #await}, for any reason, scans the table again. So does a
 *       thread that abandons an exchange, whose waiter may be the one that was woken.
 *   <li>Closing the link ends all exchanges.
 * </ol>
 *
 * <p>The invariant would break if an exchange's {@code waiter} were a thread that does not enter
 * {@link #await} when it is woken.
 *
 * <p>Reads time out at a short interval (the tick) so that the reader notices its deadline. Such a
 * timeout consumes no bytes. Interrupts are deferred while a thread waits. A platform thread's read
 * ignores them. An interrupt during a virtual thread's read closes the socket, which costs a
 * reconnect and a retry, but loses no number.
 */
public final class Link {
    private static final int PING_ID = Integer.MAX_VALUE;
    private static final long CHECK_NANOS_PER_REQUEST = 1_000_000;

    private final Endpoint endpoint;
    private final Welcome welcome;
    private final boolean forwarded;
    private final Peer peer;
    private final Socket socket;
    private final Socket secured;
    private final FrameInput input;
    private final FrameOutput output;
    private final long tickNanos;

    private final AtomicBoolean reading = new AtomicBoolean();
    private final AtomicBoolean retired = new AtomicBoolean();
    private final ExchangeTable table = new ExchangeTable();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger lastId = new AtomicInteger();
    private final AtomicReference<@Nullable IOException> closedBy = new AtomicReference<>();

    /** When the last byte was read. It lags behind the last arrival only while no thread reads. */
    private volatile long lastReadNanos = System.nanoTime();

    private volatile long pingedNanos = lastReadNanos;

    /** The timeout of the socket's reads. It belongs to the reader role. */
    private int readMillis;

    /**
     * Creates a link over {@code secured}, which wraps {@code socket} or is the same object.
     * Closing the link closes {@code socket}, because that does not wait for other threads.
     */
    Link(
            Endpoint endpoint,
            Welcome welcome,
            boolean forwarded,
            Socket secured,
            Socket socket,
            FrameInput input,
            int tickMillis)
            throws IOException {
        this.endpoint = endpoint;
        this.welcome = welcome;
        this.forwarded = forwarded;
        this.peer = Peer.of(welcome, secured);
        this.socket = socket;
        this.secured = secured;
        this.input = input;
        this.output = new FrameOutput(this, secured.getOutputStream());
        this.tickNanos = tickMillis * 1_000_000L;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the address of the endpoint's host that the link is connected to. */
    public InetAddress address() {
        return socket.getInetAddress();
    }

    public Welcome welcome() {
        return welcome;
    }

    /** Returns whether the endpoint is that of another node, which forwards the link's bytes. */
    public boolean isForwarded() {
        return forwarded;
    }

    /** Returns the server at the other end. */
    public Peer peer() {
        return peer;
    }

    /** Returns whether the link accepts requests. */
    public boolean isOpen() {
        return closedBy.get() == null && !retired.get();
    }

    /**
     * Stops accepting requests, and closes the link when those in flight have ended. Returns false
     * if it was already retired.
     */
    public boolean retire() {
        boolean first = retired.compareAndSet(false, true);
        closeIfUnused();
        return first;
    }

    /**
     * Sends the request; the exchange will end. Returns false if nothing was sent, and so the
     * exchange has ended as {@link NotSent}: the link is closed or full, or another thread was
     * writing until the deadline.
     *
     * <p>If another thread is writing, that thread also writes a small request. After a failover,
     * thousands of retries would otherwise take turns at the lock, and a busy machine needs
     * milliseconds for each turn.
     *
     * @param deadline null if the caller must not wait for other threads
     */
    public boolean start(Exchange exchange, @Nullable Deadline deadline) {
        boolean sent =
                submit(
                        exchange,
                        frame ->
                                output.write(frame, null)
                                        || output.offer(exchange, frame)
                                        || output.write(frame, deadline));
        output.flush();
        return sent;
    }

    /** As {@link #start}, but the request may stay queued until the caller calls {@link #flush}. */
    public boolean enqueue(Exchange exchange, Deadline deadline) {
        return submit(
                exchange, frame -> output.offer(exchange, frame) || output.write(frame, deadline));
    }

    /** As {@link #enqueue}, but sends nothing if the request cannot be queued. Never blocks. */
    public boolean offer(Exchange exchange) {
        return submit(exchange, frame -> output.offer(exchange, frame));
    }

    /**
     * Sends draws with idempotency keys, so that the node executes them in this order or not at
     * all; see {@link InOrder}. Each exchange will end. If one is not sent, neither is any after
     * it. The caller must call {@link #flush}.
     */
    public void enqueueInOrder(List<Exchange> exchanges, Deadline deadline) {
        int sent = 0;
        try {
            if (exchanges.size() > 1) {
                sent = writeInOrder(exchanges, deadline);
            } else if (enqueue(exchanges.get(0), deadline)) {
                sent = 1;
            }
        } finally {
            for (Exchange unsent : exchanges.subList(sent, exchanges.size())) {
                if (!unsent.isDone() && (unsent.requestId == 0 || abandon(unsent))) {
                    unsent.lose(new NotSent("not sent"));
                }
            }
        }
    }

    /** Writes as many requests as fit into one frame, and returns their count. */
    private int writeInOrder(List<Exchange> exchanges, Deadline deadline) {
        List<Envelope> requests = new ArrayList<>();
        for (Exchange each : exchanges) {
            if (requests.size() == InOrder.REQUESTS_MAX || !claim(each)) {
                break;
            }
            requests.add(new Envelope(each.requestId, each.request));
        }
        for (int count = requests.size(); count > 0; count /= 2) {
            Envelope all =
                    count == 1
                            ? requests.get(0)
                            : new Envelope(0, new InOrder(requests.subList(0, count)));
            byte[] frame = FrameCodec.encode(all.requestId(), all.frame());
            if (count == 1 || frame.length <= InOrder.BYTES_MAX) {
                return output.write(frame, deadline) ? count : 0;
            }
        }
        return 0;
    }

    /** Writes the queued requests. */
    public void flush() {
        output.flush();
    }

    private boolean submit(Exchange exchange, Predicate<byte[]> send) {
        if (!claim(exchange)) {
            exchange.lose(new NotSent("closed, or too many requests in flight"));
            return false;
        }
        boolean sent = false;
        try {
            sent = send.test(FrameCodec.encode(exchange.requestId, exchange.request));
        } finally {
            if (!sent && abandon(exchange)) {
                exchange.lose(new NotSent("not sent"));
            }
        }
        return sent;
    }

    boolean isInFlight(Exchange exchange) {
        return table.get(exchange.requestId) == exchange;
    }

    /** Returns when the exchange has ended, or around {@code untilNanos}. */
    public void await(Exchange exchange, long untilNanos) {
        await(exchange, untilNanos, null);
    }

    /**
     * Returns when the exchange has ended, when the call is over, or when the caller should check
     * whether the node still responds. A caller without the reader role waits longer the more
     * requests are in flight, because the wake-ups of thousands of threads would take the processor
     * time that the replies need.
     */
    public void awaitOrCheck(Exchange exchange, long answerTimeoutNanos, Deadline deadline) {
        long usual = Math.min(answerTimeoutNanos / 4, ClientLimits.CANCEL_MILLIS * 1_000_000L);
        long crowded = Math.min(answerTimeoutNanos / 2, inFlight.get() * CHECK_NANOS_PER_REQUEST);
        await(exchange, System.nanoTime() + Math.max(usual, crowded), deadline);
    }

    private void await(Exchange exchange, long untilNanos, @Nullable Deadline deadline) {
        boolean interrupted = false;
        try {
            while (!exchange.isDone()) {
                interrupted |= Thread.interrupted();
                if (reading.compareAndSet(false, true)) {
                    // A cancellation cannot wake a thread that reads.
                    long endNanos = deadline == null ? untilNanos : deadline.slice(untilNanos);
                    read(exchange, endNanos, tickNanos);
                    return;
                }
                long nanos = untilNanos - System.nanoTime();
                if (deadline != null) {
                    nanos = Math.min(nanos, deadline.leftNanos());
                }
                if (nanos <= 0) {
                    return;
                }
                LockSupport.parkNanos(this, nanos);
            }
        } finally {
            handOn(exchange);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * For a thread that waits for many exchanges: returns when any of them may have ended, or after
     * {@code nanos}. The thread must soon wait again, or {@link #leave} them.
     */
    public void awaitAny(Exchange one, long nanos) {
        if (reading.compareAndSet(false, true)) {
            read(one, System.nanoTime(), nanos);
        } else if (!one.isDone()) {
            boolean unused = Thread.interrupted();
            LockSupport.parkNanos(this, nanos);
            handOn(one);
        }
    }

    /**
     * Declares that the exchange's waiter will be busy elsewhere for a while, so that the reader
     * role is not passed to it.
     */
    public void leave(Exchange exchange) {
        exchange.away = true;
        handOn(exchange);
    }

    /**
     * Withdraws a request whose reply is no longer needed. Returns false if the exchange has ended
     * or is about to end.
     */
    public boolean abandon(Exchange exchange) {
        boolean taken = release(exchange);
        if (taken) {
            handOn(exchange);
        }
        return taken;
    }

    /** Closes the link and ends all exchanges as lost. Only the first cause is kept. */
    public void close(IOException cause) {
        if (!closedBy.compareAndSet(null, cause)) {
            return;
        }
        try {
            socket.close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        Checkpoints.LINKS.remove(this);
        table.forEach(
                exchange -> {
                    if (release(exchange)) {
                        exchange.lose(cause);
                        LockSupport.unpark(exchange.waiter);
                    }
                });
    }

    /**
     * Returns when the unanswered ping was sent. If there is none, sends one and returns {@code
     * nowNanos}. Bytes that wait in the socket count as an answer, because it is not the node's
     * fault if the reading thread gets no processor time.
     */
    public long pingedSince(long nowNanos) {
        long pinged = pingedNanos;
        if (pinged - lastReadNanos > 0) {
            return hasUnreadBytes() ? nowNanos : pinged;
        }
        pingedNanos = nowNanos;
        output.ping(FrameCodec.encode(PING_ID, new Ping()));
        return nowNanos;
    }

    private boolean hasUnreadBytes() {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException closed) {
            return false;
        }
    }

    private void read(Exchange own, long untilNanos, long timeoutNanos) {
        WakeList wakes = new WakeList();
        try {
            int millis = (int) Math.max(1, timeoutNanos / 1_000_000);
            if (millis != readMillis) {
                secured.setSoTimeout(millis);
                readMillis = millis;
            }
            while (!own.isDone()) {
                wakes.wakeAll();
                try {
                    input.fill();
                    lastReadNanos = System.nanoTime();

                    output.replied();
                    deliver(wakes);
                } catch (SocketTimeoutException e) {
                    // The waiters watch their own deadlines.
                }
                if (untilNanos - System.nanoTime() <= 0) {
                    break;
                }
            }
        } catch (IOException e) {
            close(e);
        } catch (RuntimeException e) {
            close(new IOException(e.getMessage(), e));
        } catch (Error e) {
            close(new IOException("internal driver error: " + e, e));
            throw e;
        } finally {
            reading.set(false);
            handOn(own);
            wakes.wakeAll();
        }
    }

    private void deliver(WakeList wakes) throws IOException {
        for (Envelope envelope = input.next(); envelope != null; envelope = input.next()) {
            if (envelope.frame() instanceof Goodbye goodbye) {
                throw new IOException("the server closed the connection: " + goodbye.reason());
            }
            Exchange exchange = table.get(envelope.requestId());
            if (exchange != null && release(exchange)) {
                end(exchange, envelope.frame(), wakes);
            }
        }
    }

    private void end(Exchange exchange, Frame frame, WakeList wakes) {
        try {
            exchange.replied(frame, wakes);
        } catch (RuntimeException | Error e) {
            exchange.lose(new IOException(e.getMessage(), e));
            wakes.add(exchange.waiter);
            throw e;
        }
    }

    /** Wakes one other waiter to take the reader role, if it is free and a request is in flight. */
    private void handOn(Exchange own) {
        if (inFlight.get() == 0 || reading.get()) {
            return;
        }
        int newest = lastId.get() & Integer.MAX_VALUE;
        // Counted after the id was read, so it includes every exchange up to that id.
        Exchange next = table.find(newest, inFlight.get(), each -> each != own && !each.away);
        if (next != null) {
            LockSupport.unpark(next.waiter);
        }
    }

    private boolean claim(Exchange exchange) {
        boolean full = inFlight.incrementAndGet() > ClientLimits.EXCHANGES_MAX;
        for (int tries = 0; !full && tries < ClientLimits.EXCHANGES_MAX && isOpen(); tries++) {
            int id = lastId.incrementAndGet() & Integer.MAX_VALUE;
            if (id == 0 || id == PING_ID) {
                continue;
            }
            exchange.requestId = id;
            if (table.add(exchange, inFlight.get())) {
                return true;
            }
        }
        exchange.requestId = 0;
        inFlight.decrementAndGet();
        closeIfUnused();
        return false;
    }

    private boolean release(Exchange exchange) {
        if (table.remove(exchange)) {
            inFlight.decrementAndGet();
            closeIfUnused();
            return true;
        }
        return false;
    }

    private void closeIfUnused() {
        if (retired.get() && inFlight.get() <= 0) {
            // Not NotSent: another thread may have claimed a slot and written its request just now.
            close(new IOException("the connection is no longer in use"));
        }
    }
}
