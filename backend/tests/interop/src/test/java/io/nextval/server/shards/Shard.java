package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A database of the id file, with the writers of its application. */
final class Shard implements AutoCloseable {
    private static final int WRITERS = 2;
    private static final long PAUSE_NANOS = Duration.ofMillis(8).toNanos();

    private final String name;
    private final Supplier<Trap> traps;
    private final List<Thread> writers = new ArrayList<>();
    private final Queue<SQLException> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong commits = new AtomicLong();
    private Address address;
    private volatile Database database;
    private volatile boolean admitted;
    private volatile boolean crashing;

    Shard(String name, Database database, Supplier<Trap> traps) throws IOException {
        this.name = name;
        this.database = database;
        this.traps = traps;
        this.address = new Address(() -> database().port(), traps);
    }

    void changeAddress() throws IOException {
        Address old = address;
        address = new Address(() -> database().port(), traps);
        old.close();
    }

    Database database() {
        return database;
    }

    int listedPort() {
        return address.port();
    }

    void execute(String sql) throws SQLException {
        Sql.execute(database.url(), sql);
    }

    long position(Table table) throws SQLException {
        return number("SELECT last_value FROM " + table.sequence());
    }

    long minimum(Table table) throws SQLException {
        return bound("seqmin", table);
    }

    long maximum(Table table) throws SQLException {
        return bound("seqmax", table);
    }

    private long bound(String column, Table table) throws SQLException {
        return number(
                "SELECT %s FROM pg_sequence WHERE seqrelid = '%s'::regclass"
                        .formatted(column, table.sequence()));
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(Sql.rows(database.url(), query).get(0));
    }

    /** Uses this share of what is left of the table's range, in whole blocks. */
    void load(Table table, int percent) throws SQLException {
        execute(table.load(name, (maximum(table) - position(table)) / 10_000 * percent * 100));
    }

    /** Starts the writers, unless they run. */
    void admit(long seed) {
        admitted = true;
        while (writers.size() < WRITERS) {
            Random random = new Random(seed + writers.size());
            Thread writer = new Thread(() -> write(random), "writer of " + name);
            writers.add(writer);
            writer.start();
        }
    }

    /** A transaction draws from up to three sequences, in any order. */
    private void write(Random random) {
        try (Connection connection = DriverManager.getConnection(database.url());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            while (admitted) {
                for (int i = random.nextInt(3); i >= 0; i--) {
                    statement.execute(Table.any(random).insert(name));
                }
                connection.commit();
                commits.incrementAndGet();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (SQLException e) {
            if (!(crashing && String.valueOf(e.getSQLState()).matches("(08|57P).*"))) {
                failures.add(e);
            }
        }
    }

    /** Waits for further commits, or for an insert that fails. */
    void awaitInserts() {
        long target = commits.get() + 20;
        await("inserts into " + name)
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> commits.get() >= target || !failures.isEmpty());
    }

    void checkThatNoInsertFailed() {
        assertThat(failures).as("the failed inserts of %s", name).isEmpty();
    }

    void halt() {
        admitted = false;
        for (Thread writer : writers) {
            try {
                writer.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
        writers.clear();
    }

    /** Crashes the server under its writers. */
    void crash() throws IOException {
        crashing = true;
        database.crash();
        halt();
        crashing = false;
    }

    void failOverTo(Database standby) throws Exception {
        crash();
        database = standby;
        standby.promote();
    }

    @Override
    public void close() throws IOException {
        crash();
        address.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
