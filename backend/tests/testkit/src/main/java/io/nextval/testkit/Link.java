package io.nextval.testkit;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A TCP proxy for the connections that one node opens to another. Each direction can be blocked or
 * delayed, and a {@link Tap} can watch the frames. Thread-safe.
 *
 * <p>A blocked direction holds its bytes and its end of stream, and delivers them late unless the
 * connection is reset first, as TCP does when packets are dropped. While the target refuses
 * connections the proxy does too, because nodes detect a dead leader by that.
 */
public final class Link implements AutoCloseable {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int PREFACE_BYTES = 5;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int CHUNKS_IN_FLIGHT_MAX = 256;

    /** Starting two threads for each connection would delay it on a busy machine. */
    private static final Executor THREADS = Executors.newCachedThreadPool(Link::daemon);

    /** One direction. Faults may overlap, so each adds its own block or delay and removes it. */
    public static final class Direction {
        private final AtomicInteger blocks = new AtomicInteger();
        private final AtomicLong delayNanos = new AtomicLong();
        private final AtomicLong hits = new AtomicLong();

        public void block() {
            blocks.incrementAndGet();
        }

        public void unblock() {
            blocks.decrementAndGet();
            wake();
        }

        private synchronized void wake() {
            notifyAll();
        }

        /**
         * Must not poll: nodes keep reconnecting, so a long partition holds so many connections
         * that polling would starve the nodes of CPU.
         */
        private synchronized void awaitUnblocked(Socket to) throws InterruptedException {
            while (blocks.get() > 0 && !to.isClosed()) {
                wait();
            }
        }

        /** Adds to the latency; a negative duration takes that back. */
        public void addDelay(Duration delay) {
            delayNanos.addAndGet(delay.toNanos());
        }

        /** How many chunks of data were held or delayed so far. */
        public long hits() {
            return hits.get();
        }

        private boolean isImpaired() {
            return blocks.get() > 0 || delayNanos.get() > 0;
        }
    }

    /** Empty at the end of the stream. */
    private record Chunk(ByteBuffer bytes, long dueNanos) {}

    private final Direction requests = new Direction();
    private final Direction replies = new Direction();
    private final InetSocketAddress address;
    private final @Nullable Supplier<Tap> taps;
    private final Set<AutoCloseable> connections = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ServerSocket listener;
    private volatile boolean closed;

    /**
     * Listens at {@code address}, and forwards to the same port of 127.0.0.1.
     *
     * @param taps gives one for each connection, which must use the peer protocol without TLS; null
     *     to forward any bytes
     */
    public Link(InetSocketAddress address, @Nullable Supplier<Tap> taps) {
        this.taps = taps;
        this.address = address;
        THREADS.execute(this::serve);
    }

    /** From the node that connects. */
    public Direction requests() {
        return requests;
    }

    /** To the node that connects. */
    public Direction replies() {
        return replies;
    }

    /** Ends the open connections, and discards what they hold. */
    public void reset() {
        connections.forEach(this::discard);
        requests.wake();
        replies.wake();
    }

    @Override
    public void close() {
        closed = true;
        ServerSocket open = listener;
        if (open != null) {
            discard(open);
        }
        reset();
    }

    private void serve() {
        while (!closed) {
            try (ServerSocket open = new ServerSocket()) {
                listener = open;
                connectToTarget().close();
                open.setReuseAddress(true);
                open.bind(address);
                while (!closed) {
                    forward(open.accept());
                }
            } catch (IOException targetIsDown) {
                LockSupport.parkNanos(2 * POLL_NANOS);
            }
        }
    }

    private Socket connectToTarget() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), address.getPort());
    }

    private void forward(Socket client) throws IOException {
        Socket server;
        try {
            server = connectToTarget();
        } catch (IOException e) {
            client.close();
            throw e;
        }
        for (Socket socket : List.of(client, server)) {
            connections.add(socket);
            socket.setTcpNoDelay(true);
        }
        Tap tap = taps == null ? null : taps.get();
        THREADS.execute(() -> new Pump(client, server, requests).run(tap));
        THREADS.execute(() -> new Pump(server, client, replies).run(tap));
    }

    private void discard(AutoCloseable socket) {
        connections.remove(socket);
        try {
            socket.close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot close " + socket, e);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "link");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Moves the bytes of one direction of one connection. It writes them itself until the first
     * fault, and from then on through a queue, so that a delay does not limit the bandwidth.
     */
    private final class Pump {
        private final Socket from;
        private final Socket to;
        private final Direction direction;
        private final BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(CHUNKS_IN_FLIGHT_MAX);
        private final AtomicInteger undelivered = new AtomicInteger();
        private boolean delivering;

        Pump(Socket from, Socket to, Direction direction) {
            this.from = from;
            this.to = to;
            this.direction = direction;
        }

        void run(@Nullable Tap tap) {
            try {
                if (tap == null) {
                    passBytes(from.getInputStream());
                } else {
                    passFrames(
                            new DataInputStream(new BufferedInputStream(from.getInputStream())),
                            tap);
                }
            } catch (IOException endOfStream) {
                // passed on below
            }
            pass(new byte[0], 0);
        }

        private void passBytes(InputStream in) throws IOException {
            byte[] buffer = new byte[CHUNK_BYTES];
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                pass(buffer, length);
            }
        }

        private void passFrames(DataInputStream in, Tap tap) throws IOException {
            boolean request = direction == requests;
            if (request) {
                byte[] preface = new byte[PREFACE_BYTES];
                in.readFully(preface);
                pass(preface, preface.length);
            }
            while (true) {
                int length = in.readInt();
                byte[] frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length).array();
                in.readFully(frame, Integer.BYTES, length);
                Runnable after =
                        tap.frame(
                                ByteBuffer.wrap(frame, Integer.BYTES, length),
                                request,
                                direction.blocks.get() > 0);
                pass(frame, frame.length);
                after.run();
            }
        }

        /** A length of 0 is the end of the stream. */
        private void pass(byte[] bytes, int length) {
            // The end also ends the thread that delivers.
            if (undelivered.get() == 0 && !direction.isImpaired() && (length > 0 || !delivering)) {
                write(bytes, length);
            } else {
                enqueue(Arrays.copyOf(bytes, length));
            }
        }

        private void write(byte[] bytes, int length) {
            try {
                if (length > 0) {
                    to.getOutputStream().write(bytes, 0, length);
                    return;
                }
            } catch (IOException e) {
                // The other direction sees the end of its stream, and passes that on.
            }
            discard(to);
        }

        private void enqueue(byte[] bytes) {
            if (!delivering) {
                delivering = true;
                THREADS.execute(this::deliver);
            }
            if (bytes.length > 0 && direction.isImpaired()) {
                direction.hits.incrementAndGet();
            }
            undelivered.incrementAndGet();
            long due = System.nanoTime() + direction.delayNanos.get();
            while (!queue.offer(new Chunk(ByteBuffer.wrap(bytes), due)) && !to.isClosed()) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }

        private void deliver() {
            try {
                while (!to.isClosed()) {
                    Chunk chunk = queue.take();
                    while (chunk.dueNanos() - System.nanoTime() > 0) {
                        LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                    }
                    direction.awaitUnblocked(to);
                    write(chunk.bytes().array(), chunk.bytes().limit());
                    undelivered.decrementAndGet();
                }
            } catch (InterruptedException e) {
                discard(to);
            }
        }
    }
}
