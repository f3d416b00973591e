package io.nextval.examples.eventlog;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Two writers for each outbox, whose transactions commit out of order or roll back, and a session
 * that locks waiting events as a foreign key does.
 */
final class Writers implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<List<Event>>> sessions = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private volatile boolean stopped;

    /**
     * A committed event, with the ticks of a clock that all writers share.
     *
     * @param inserting from before its INSERT, and also its payload
     * @param committed from after the commit, and the same for all events of a transaction
     */
    record Event(long inserting, long committed) {
        /** Whether the log promises this event the lower number, if both are in one table. */
        boolean precedes(Event other) {
            return committed < other.inserting
                    || (committed == other.committed && inserting < other.inserting);
        }
    }

    Writers(List<String> urls, long seed) {
        Random seeds = new Random(seed);
        for (String url : urls) {
            for (int i = 0; i < 2; i++) {
                Random random = new Random(seeds.nextLong());
                sessions.add(threads.submit(() -> write(url, random)));
            }
            sessions.add(threads.submit(() -> lock(url)));
        }
    }

    private List<Event> write(String url, Random random) throws SQLException {
        List<Event> events = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            while (!stopped) {
                List<Long> inserts = new ArrayList<>();
                for (int left = random.nextInt(3); left >= 0; left--) {
                    long tick = clock.incrementAndGet();
                    statement.execute("INSERT INTO outbox (payload) VALUES ('" + tick + "')");
                    inserts.add(tick);
                }
                // A few transactions outlast a search of the numbering.
                statement.execute(
                        "SELECT pg_sleep(" + (random.nextInt(100) == 0 ? 1.5 : 0.04) + ")");
                if (random.nextInt(5) == 0) {
                    connection.rollback();
                } else {
                    connection.commit();
                    long committed = clock.incrementAndGet();
                    inserts.forEach(tick -> events.add(new Event(tick, committed)));
                }
            }
        }
        return events;
    }

    /** Takes the newest event, so that a backlog can still shrink. */
    private List<Event> lock(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            while (!stopped) {
                statement.execute(
                        "SELECT pg_sleep(1.2) FROM (SELECT 1 FROM outbox WHERE number IS NULL ORDER BY id DESC LIMIT 1 FOR KEY SHARE) locked");
                statement.execute("SELECT pg_sleep(0.02)");
            }
        }
        return List.of();
    }

    /** Stops the writers, and returns the committed events by their payloads. */
    Map<String, Event> stop() throws InterruptedException, ExecutionException {
        close();
        Map<String, Event> events = new HashMap<>();
        for (Future<List<Event>> session : sessions) {
            session.get().forEach(event -> events.put(Long.toString(event.inserting), event));
        }
        return events;
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdown();
    }
}
