package io.nextval.benchmarks.comparison;

import io.nextval.testkit.FreePorts;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The least that a durable, replicated entry costs in Java: a leader and two followers, each a JVM
 * with an event loop and a disk thread. There are no elections, checksums or state machine.
 *
 * <p>Each node receives entries from upstream, which is the one caller or the leader, and answers
 * with the count of entries that are durable. The leader answers once it and a follower have synced
 * the entry. The other follower is not needed for the quorum, so it gets its entries in batches.
 */
final class Floor {
    private static final int ENTRY_BYTES = 160;
    private static final int SPARE_BATCH_ENTRIES = 20;
    private static final int FILE_BYTES = 16 << 20;

    private final Selector selector = Selector.open();
    private final BlockingQueue<ByteBuffer> unwritten = new LinkedBlockingQueue<>();
    private final AtomicLong synced = new AtomicLong();

    private Floor() throws IOException {}

    /** Starts the nodes, and returns a target for one caller. */
    static Target start(Servers servers) throws IOException {
        List<String> ports = FreePorts.next(Servers.NODES).stream().map(String::valueOf).toList();
        for (int i = 0; i < Servers.NODES; i++) {
            List<String> arguments = new ArrayList<>();
            arguments.add(Servers.directory("floor" + i).resolve("log").toString());
            arguments.addAll(i == 0 ? ports : List.of(ports.get(i)));
            servers.start("floor" + i, Servers.java(Floor.class, arguments));
        }
        return new Target("floor", true, () -> caller(connect(ports.get(0))));
    }

    private static Caller caller(SocketChannel leader) {
        ByteBuffer entry = ByteBuffer.allocateDirect(ENTRY_BYTES);
        ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES);
        return counter -> {
            write(leader, entry.clear());
            answer.clear();
            while (answer.hasRemaining()) {
                read(leader, answer);
            }
            return answer.getLong(0);
        };
    }

    /** Runs a node. The arguments are its file, its port and, for the leader, the other ports. */
    public static void main(String[] arguments) throws IOException {
        FileChannel file =
                FileChannel.open(
                        Path.of(arguments[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        // Small writes keep the page cache's folios small, so that a sync writes only one page.
        while (file.position() < FILE_BYTES) {
            file.write(ByteBuffer.allocate(4_096));
        }
        file.force(true);
        Floor node = new Floor();
        Thread disk = new Thread(() -> node.syncEntries(file));
        disk.setDaemon(true);
        disk.start();
        List<SocketChannel> followers = Stream.of(arguments).skip(2).map(Floor::connect).toList();
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(address(arguments[1]))) {
            node.serve(server.accept(), followers);
        }
    }

    private void serve(SocketChannel upstream, List<SocketChannel> followers) throws IOException {
        ByteBuffer entries = register(upstream, 1_000 * ENTRY_BYTES);
        for (SocketChannel follower : followers) {
            register(follower, Long.BYTES);
        }
        ByteBuffer spare = ByteBuffer.allocateDirect(SPARE_BATCH_ENTRIES * ENTRY_BYTES);
        ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES);
        long replicated = followers.isEmpty() ? Long.MAX_VALUE : 0;
        long answered = 0;
        while (true) {
            selector.select();
            for (SelectionKey key : selector.selectedKeys()) {
                ByteBuffer input = (ByteBuffer) key.attachment();
                read((SocketChannel) key.channel(), input);
                if (!key.channel().equals(upstream) && !input.hasRemaining()) {
                    replicated = Math.max(replicated, input.clear().getLong(0));
                }
            }
            selector.selectedKeys().clear();
            if (entries.position() > 0 && entries.position() % ENTRY_BYTES == 0) {
                ByteBuffer batch = ByteBuffer.allocate(entries.position()).put(entries.flip());
                entries.clear();
                unwritten.add(batch.flip().duplicate());
                if (!followers.isEmpty()) {
                    write(followers.get(0), batch);
                    if (!spare.put(batch.rewind()).hasRemaining()) {
                        write(followers.get(1), spare.flip());
                        spare.clear();
                    }
                }
            }
            long durable = Math.min(synced.get(), replicated);
            if (durable > answered) {
                answered = durable;
                write(upstream, answer.clear().putLong(0, durable));
            }
        }
    }

    private void syncEntries(FileChannel file) {
        try {
            for (long position = 0; ; ) {
                ByteBuffer batch = unwritten.take();
                while (batch.hasRemaining()) {
                    position += file.write(batch, position % (FILE_BYTES / 2));
                }
                file.force(false);
                synced.set(position / ENTRY_BYTES);
                selector.wakeup();
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private ByteBuffer register(SocketChannel channel, int inputBytes) throws IOException {
        ByteBuffer input = ByteBuffer.allocateDirect(inputBytes);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, input);
        return input;
    }

    private static SocketChannel connect(String port) {
        return Servers.await(
                "the floor's node on port " + port,
                () ->
                        SocketChannel.open(address(port))
                                .setOption(StandardSocketOptions.TCP_NODELAY, true));
    }

    private static InetSocketAddress address(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private static void read(SocketChannel channel, ByteBuffer buffer) throws IOException {
        if (channel.read(buffer) < 0) {
            throw new IOException("the peer closed the connection");
        }
    }

    private static void write(SocketChannel channel, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }
}
