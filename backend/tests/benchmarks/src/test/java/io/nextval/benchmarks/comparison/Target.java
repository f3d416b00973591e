package io.nextval.benchmarks.comparison;

import org.HdrHistogram.Histogram;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * One way to draw numbers from a running system. Its callers stay connected between turns, and
 * every number is checked after its turn. After a failure, it takes no more turns.
 */
final class Target implements Case.Load, AutoCloseable {
    static final int COUNTERS = 1_000;

    /** How long calls may still be in progress after the end of their turn. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(20);

    private final String name;
    private final boolean gapless;
    private final Callable<Caller> connect;
    private final List<Caller> callers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SplittableRandom seeds = new SplittableRandom(1);
    private final Issued issued = new Issued();
    private boolean failed;

    /** The calls per second of one turn, and their 99th percentile latency. */
    record Turn(double rate, double p99Millis) {}

    /**
     * One caller's numbers, each after its counter, its latencies in microseconds, and how many
     * calls fell into the measured time, where a call at its edge counts in part. The latencies
     * include the call that outlasts the turn.
     */
    private record Calls(LongStream numbers, LongStream micros, double inTime) {}

    Target(String name, boolean gapless, Callable<Caller> connect) {
        this.name = name;
        this.gapless = gapless;
        this.connect = connect;
    }

    String name() {
        return name;
    }

    @Override
    public boolean failed() {
        return failed;
    }

    /** Runs one turn. Its first fifth is not measured, because the callers are still starting. */
    @Override
    public Optional<Turn> turn(int count, int counters, Duration length) {
        if (!failed) {
            try {
                return Optional.of(measure(count, counters, length.toNanos()));
            } catch (Exception e) {
                failed = true;
                Comparison.report(name, e);
            }
        }
        return Optional.empty();
    }

    private Turn measure(int count, int counters, long nanos) throws Exception {
        while (callers.size() < count) {
            callers.add(connect.call());
        }
        CompletableFuture<Long> start = new CompletableFuture<>();
        List<Future<Calls>> running = new ArrayList<>();
        for (Caller caller : callers.subList(0, count)) {
            SplittableRandom random = seeds.split();
            running.add(threads.submit(() -> call(caller, random, counters, start.get(), nanos)));
        }
        start.complete(System.nanoTime());
        List<Calls> finished = new ArrayList<>();
        for (Future<Calls> caller : running) {
            finished.add(caller.get(nanos + DRAIN_LIMIT.toNanos(), TimeUnit.NANOSECONDS));
        }
        Histogram micros = new Histogram(3);
        for (Calls calls : finished) {
            calls.micros().forEach(micros::recordValue);
            long[] numbers = calls.numbers().toArray();
            for (int i = 0; i < numbers.length; i += 2) {
                issued.add((int) numbers[i], numbers[i + 1]);
            }
        }
        if (gapless) {
            issued.checkNoGaps();
        }
        return new Turn(
                finished.stream().mapToDouble(Calls::inTime).sum() * 1e9 / (nanos - nanos / 5),
                micros.getValueAtPercentile(99) / 1e3);
    }

    private static Calls call(
            Caller caller, SplittableRandom random, int counters, long start, long nanos)
            throws Exception {
        LongStream.Builder numbers = LongStream.builder();
        LongStream.Builder micros = LongStream.builder();
        double inTime = 0;
        long before = System.nanoTime() - start;
        while (before < nanos) {
            int counter = random.nextInt(counters);
            numbers.add(counter).add(caller.next(counter));
            long after = System.nanoTime() - start;
            if (after >= nanos / 5) {
                long within = Math.min(after, nanos) - Math.max(before, nanos / 5);
                inTime += (double) within / Math.max(1, after - before);
                micros.add((after - before) / 1_000);
            }
            before = after;
        }
        return new Calls(numbers.build(), micros.build(), inTime);
    }

    @Override
    public void close() throws SQLException {
        threads.shutdownNow();
        for (Caller caller : callers) {
            caller.close();
        }
        callers.clear();
    }
}
