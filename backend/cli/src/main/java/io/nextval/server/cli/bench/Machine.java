package io.nextval.server.cli.bench;

import io.nextval.server.threads.DaemonThreads;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/**
 * The latency of one durable write and of one network round trip on this machine, without a
 * database. They give a lower bound for the latency of a call.
 *
 * @param fsyncNanos the median time to append 4 KiB to a file and fsync it
 * @param roundTripNanos the median round trip of one byte between threads over a loopback socket
 * @param fileSystem the type of the file system that was measured
 */
public record Machine(long fsyncNanos, long roundTripNanos, String fileSystem) {
    private static final int BLOCK_BYTES = 4096;
    private static final int FSYNCS = 500;
    private static final int ROUND_TRIPS = 20_000;
    private static final int WARM_UP_PARTS = 2;
    private static final long PART_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    /** Measures both latencies in a few seconds, with a temporary file in {@code directory}. */
    public static Machine measure(Path directory) throws IOException {
        return new Machine(
                measureFsync(directory), measureRoundTrip(), Files.getFileStore(directory).type());
    }

    /** The minimum latency of a call: one fsync, and round trips to the leader and a follower. */
    public long floorNanos() {
        return fsyncNanos + 2 * roundTripNanos;
    }

    private static long measureFsync(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "fsync-", ".tmp");
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return median(
                    FSYNCS,
                    () -> {
                        block.clear();
                        while (block.hasRemaining()) {
                            channel.write(block);
                        }
                        channel.force(false);
                    });
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static long measureRoundTrip() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket near = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket far = listener.accept()) {
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            DaemonThreads.unstarted("echo", () -> echo(far)).start();
            OutputStream out = near.getOutputStream();
            InputStream in = near.getInputStream();
            return median(
                    ROUND_TRIPS,
                    () -> {
                        out.write(1);
                        if (in.read() < 0) {
                            throw new IOException("the loopback connection was closed");
                        }
                    });
        }
    }

    private static void echo(Socket socket) {
        try {
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            for (int b = in.read(); b >= 0; b = in.read()) {
                out.write(b);
            }
        } catch (IOException e) {
            // The other end is closed when the measurement is over.
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Returns a step's median time in the last of several rounds; the earlier ones are warm-up. */
    private static long median(int times, Step step) throws IOException {
        Histogram histogram = new Histogram(3);
        for (int part = 0; part <= WARM_UP_PARTS; part++) {
            histogram.reset();
            long begin = System.nanoTime();
            for (int i = 0; i < times && System.nanoTime() - begin < PART_NANOS_MAX; i++) {
                long start = System.nanoTime();
                step.run();
                histogram.recordValue(System.nanoTime() - start);
            }
        }
        return histogram.getValueAtPercentile(50);
    }
}
