package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.nextval.testkit.FreePorts;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Three nodes of etcd as a sequencer: each number is the revision of one put to the sequence's key.
 * They are Debian's package etcd-server, found on the PATH; without it there is nothing to measure.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class EtcdBench {
    private static final int NODES = 3;
    private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long RUN_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LATENCY_MICROS_MAX = TimeUnit.MINUTES.toMicros(1);

    @TempDir private Path directory;

    @Test
    void onePutForEachNumber() throws IOException, InterruptedException, ExecutionException {
        assumeTrue(installed(), "no etcd on the PATH");
        List<Integer> ports = FreePorts.next(2 * NODES);
        List<Process> nodes = new ArrayList<>();
        try {
            for (int i = 0; i < NODES; i++) {
                nodes.add(start(i, ports));
            }
            List<String> endpoints = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                endpoints.add(url(ports.get(i)));
            }
            try (Client client =
                    Client.builder().endpoints(endpoints.toArray(String[]::new)).build()) {
                System.out.println("threads, sequences, numbers/s, p50, p99, max in ms");
                for (int threads : new int[] {1, 64, 256}) {
                    run(client, threads, 1, WARM_UP_NANOS);
                    for (int sequences : new int[] {1, 1_000}) {
                        System.out.println(run(client, threads, sequences, RUN_NANOS));
                    }
                }
            }
        } finally {
            for (Process node : nodes) {
                node.destroyForcibly().waitFor();
            }
        }
    }

    private static String run(Client client, int threads, int sequences, long nanos)
            throws InterruptedException, ExecutionException {
        ExecutorService callers = Executors.newFixedThreadPool(threads);
        Set<Long> numbers = ConcurrentHashMap.newKeySet();
        long end = System.nanoTime() + nanos;
        List<Future<Histogram>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int first = i;
            running.add(callers.submit(() -> draw(client, first, sequences, numbers, end)));
        }
        Histogram all = new Histogram(LATENCY_MICROS_MAX, 3);
        for (Future<Histogram> caller : running) {
            all.add(caller.get());
        }
        callers.shutdown();
        assertThat(numbers).as("each number once").hasSize((int) all.getTotalCount());
        return "%d, %d, %,d, %.2f, %.1f, %.0f"
                .formatted(
                        threads,
                        sequences,
                        all.getTotalCount() * TimeUnit.SECONDS.toNanos(1) / nanos,
                        all.getValueAtPercentile(50) / 1e3,
                        all.getValueAtPercentile(99) / 1e3,
                        all.getMaxValue() / 1e3);
    }

    /** Draws from one sequence after the other, beginning at {@code first}. */
    private static Histogram draw(
            Client client, int first, int sequences, Set<Long> numbers, long end)
            throws InterruptedException, ExecutionException {
        ByteSequence[] keys = new ByteSequence[sequences];
        for (int i = 0; i < sequences; i++) {
            keys[i] = ByteSequence.from("orders" + i, StandardCharsets.UTF_8);
        }
        int next = first;
        Histogram latencies = new Histogram(LATENCY_MICROS_MAX, 3);
        long before = System.nanoTime();
        while (before < end) {
            ByteSequence key = keys[next++ % sequences];
            numbers.add(client.getKVClient().put(key, key).get().getHeader().getRevision());
            long after = System.nanoTime();
            latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(after - before));
            before = after;
        }
        return latencies;
    }

    private Process start(int node, List<Integer> ports) throws IOException {
        List<String> members = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            members.add("e" + i + "=" + url(ports.get(NODES + i)));
        }
        String clients = url(ports.get(node));
        String peers = url(ports.get(NODES + node));
        return new ProcessBuilder(
                        "etcd",
                        "--name=e" + node,
                        "--data-dir=" + directory.resolve("e" + node),
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=" + String.join(",", members))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("e" + node + ".log").toFile())
                .start();
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private static boolean installed() {
        for (String place : System.getenv("PATH").split(File.pathSeparator, -1)) {
            if (Files.isExecutable(Path.of(place, "etcd"))) {
                return true;
            }
        }
        return false;
    }
}
