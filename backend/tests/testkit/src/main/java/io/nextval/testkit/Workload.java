package io.nextval.testkit;

import static org.awaitility.Awaitility.await;

import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.timeouts.Timeouts;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Threads that make calls until they are told to stop, and record what they see. Unless the test
 * supplies its own {@link Client}s, they draw numbers over JDBC at the {@link Pace} of the test,
 * and about every tenth call asks for several rows.
 */
public final class Workload implements AutoCloseable {
    private static final Duration PROGRESS_LIMIT = Duration.ofSeconds(90);

    private final HistoryRecorder recorder;
    private final Pace pace;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> exceptions = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    /** Starts {@code size} threads named {@code name-1 …} on the given sequences. */
    public Workload(
            String name,
            String url,
            List<String> sequences,
            int size,
            long seed,
            HistoryRecorder recorder) {
        this(name, () -> DriverManager.getConnection(url), sequences, size, seed, recorder);
    }

    /** The same with connections that the test opens in its own way. */
    public Workload(
            String name,
            Connector connector,
            List<String> sequences,
            int size,
            long seed,
            HistoryRecorder recorder) {
        this.recorder = recorder;
        this.pace = new Pace(size);
        for (int i = 1; i <= size; i++) {
            Caller caller = new Caller(connector, sequences, seed + i, recorder, exceptions);
            start(name + "-" + i, caller, pace::pauseNanos);
        }
    }

    /** Starts one thread for each client, which pauses between its calls. */
    public Workload(
            String name, List<Client> clients, LongSupplier pauseNanos, HistoryRecorder recorder) {
        this.recorder = recorder;
        this.pace = new Pace(clients.size());
        for (int i = 0; i < clients.size(); i++) {
            start(name + "-" + (i + 1), clients.get(i), pauseNanos);
        }
    }

    private void start(String name, Client client, LongSupplier pauseNanos) {
        Thread thread = new Thread(() -> run(client, pauseNanos), name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Waits until {@code more} further calls were answered, by any workload of the recorder. */
    public void awaitAnswers(long more) {
        long goal = recorder.answers() + more;
        pace.atFullSpeed(
                () ->
                        await(more + " more answers; exceptions so far: " + exceptions)
                                .atMost(PROGRESS_LIMIT)
                                .pollInterval(Duration.ofMillis(20))
                                .until(() -> recorder.answers() >= goal));
    }

    /** Lets every thread finish its call, and waits for that. */
    public void stop() {
        stopped = true;
        long deadline = System.nanoTime() + Timeouts.scaled(PROGRESS_LIMIT).toNanos();
        for (Thread thread : threads) {
            try {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                thread.join(Math.max(1, left));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            if (thread.isAlive()) {
                throw new IllegalStateException(thread.getName() + " hangs in its call");
            }
        }
    }

    /** Every exception that a caller saw, with its SQLSTATE. */
    public List<String> exceptions() {
        return List.copyOf(exceptions);
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(Thread::interrupt);
    }

    /** Opens a connection for a caller. */
    @FunctionalInterface
    public interface Connector {
        Connection open() throws SQLException;
    }

    /** What one thread does. A call that throws is listed in {@link #exceptions}. */
    @FunctionalInterface
    public interface Client extends AutoCloseable {
        void call() throws Exception;

        @Override
        default void close() {}
    }

    private void run(Client client, LongSupplier pauseNanos) {
        try (client) {
            while (!stopped) {
                try {
                    client.call();
                } catch (Exception | AssertionError e) {
                    exceptions.add(Thread.currentThread().getName() + ": " + describe(e));
                }
                LockSupport.parkNanos(pauseNanos.getAsLong());
            }
        }
    }

    private static String describe(Throwable e) {
        return e instanceof SQLException sql ? sql.getSQLState() + " " + e : e.toString();
    }
}
