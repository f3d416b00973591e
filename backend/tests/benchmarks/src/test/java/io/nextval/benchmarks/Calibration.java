package io.nextval.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The speed of the machine at one moment, measured without Nextval.
 *
 * @param fsyncMicros an append of 4 KiB and its fsync
 * @param roundTripMicros one byte to another socket and back, over TCP on the loopback interface
 * @param computationMillis a fixed computation on every core at once
 * @param stolenTicks the processor time that the hypervisor has withheld since the boot
 * @param allTicks all processor time since the boot
 */
public record Calibration(
        double fsyncMicros,
        double roundTripMicros,
        double computationMillis,
        long stolenTicks,
        long allTicks) {
    public static final String UNDISTURBED = "undisturbed";

    private static final int REPETITIONS = 9;
    private static final int FSYNCS = 100;
    private static final int ROUND_TRIPS = 10_000;
    private static final int STEPS = 30_000_000;
    private static final double STOLEN_SHARE_MAX = 0.05;
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    /** What is measured, and by which factor it may vary on an undisturbed virtual machine. */
    private enum Figure {
        FSYNC("an fsync", Calibration::fsyncMicros, 2),
        ROUND_TRIP("a round trip", Calibration::roundTripMicros, 2),
        COMPUTATION("the computation", Calibration::computationMillis, 1.25);

        private final String words;

        @SuppressWarnings("ImmutableEnumChecker") // an accessor has no state
        private final ToDoubleFunction<Calibration> value;

        private final double factorMax;

        Figure(String words, ToDoubleFunction<Calibration> value, double factorMax) {
            this.words = words;
            this.value = value;
            this.factorMax = factorMax;
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    /**
     * Takes about two seconds, in which no benchmark may run. It writes a file in the directory.
     */
    public static Calibration measure(Path directory) throws IOException {
        double fsync = fsyncNanos(directory) / 1e3;
        double roundTrip = roundTripNanos() / 1e3;
        double computation = medianNanos(1, Calibration::computeOnEveryCore) / 1e6;
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
        long[] ticks =
                Arrays.stream(Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1))
                        .skip(1)
                        .limit(8)
                        .mapToLong(Long::parseLong)
                        .toArray();
        return new Calibration(fsync, roundTrip, computation, ticks[7], Arrays.stream(ticks).sum());
    }

    /** Says whether the run from the first sample to the last was disturbed, and how. Pure. */
    public static String judge(List<Calibration> samples) {
        List<String> signs = new ArrayList<>();
        for (Figure figure : Figure.values()) {
            double[] values = samples.stream().mapToDouble(figure.value).sorted().toArray();
            double factor = values[values.length - 1] / values[0];
            if (factor > figure.factorMax) {
                signs.add(
                        String.format(
                                Locale.ROOT,
                                "the time of %s varied by a factor of %.1f",
                                figure.words,
                                factor));
            }
        }
        Calibration first = samples.get(0);
        Calibration last = samples.get(samples.size() - 1);
        double stolen =
                (last.stolenTicks - first.stolenTicks) / (double) (last.allTicks - first.allTicks);
        if (stolen > STOLEN_SHARE_MAX) {
            signs.add(
                    String.format(
                            Locale.ROOT,
                            "the hypervisor withheld %.0f %% of the processor time",
                            100 * stolen));
        }
        return signs.isEmpty() ? UNDISTURBED : "DISTURBED: " + String.join("; ", signs);
    }

    /** The three times, as cells of a table. */
    public List<String> cells() {
        return List.of(
                String.format(Locale.ROOT, "%,.0f µs", fsyncMicros),
                String.format(Locale.ROOT, "%,.0f µs", roundTripMicros),
                String.format(Locale.ROOT, "%,.0f ms", computationMillis));
    }

    private static double fsyncNanos(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "calibration", null);
        try (FileChannel log =
                FileChannel.open(
                        file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer block = ByteBuffer.allocate(4096);
            return medianNanos(
                    FSYNCS,
                    () -> {
                        log.write(block.clear());
                        log.force(false);
                    });
        }
    }

    /** One thread serves both ends, because the placement of two would change the time twofold. */
    private static double roundTripNanos() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, listener.getLocalPort());
                Socket server = listener.accept()) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            return medianNanos(
                    ROUND_TRIPS,
                    () -> {
                        client.getOutputStream().write(1);
                        server.getOutputStream().write(server.getInputStream().read());
                        client.getInputStream().readNBytes(1);
                    });
        }
    }

    private static void computeOnEveryCore() {
        IntStream.rangeClosed(1, Runtime.getRuntime().availableProcessors())
                .mapToObj(seed -> CompletableFuture.runAsync(() -> xorshift(seed), NEW_THREAD))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void xorshift(long seed) {
        long state = seed;
        for (int i = 0; i < STEPS; i++) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
        }
        // The generator never reaches 0. Using its result keeps the compiler from removing the
        // loop.
        if (state == 0) {
            throw new AssertionError();
        }
    }

    /** The median of several repetitions, each of which gives the mean of {@code count} runs. */
    private static double medianNanos(int count, Work work) throws IOException {
        double[] means = new double[REPETITIONS];
        for (int i = 0; i < means.length; i++) {
            long start = System.nanoTime();
            for (int run = 0; run < count; run++) {
                work.run();
            }
            means[i] = (System.nanoTime() - start) / (double) count;
        }
        Arrays.sort(means);
        return means[means.length / 2];
    }
}
