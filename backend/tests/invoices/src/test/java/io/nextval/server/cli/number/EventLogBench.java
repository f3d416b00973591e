package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.mariadb.MariaDb;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Link;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The rate and the delay of an event log, with three nodes and {@code nextval number} as processes
 * on their shipped settings.
 *
 * <p>Each ratio compares two turns of the same round, and every second round runs backward. A turn
 * numbers a backlog, from its commit until its last number is settled.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.MethodName.class)
@SuppressWarnings("NullAway.Init")
final class EventLogBench {
    private static final int BACKLOG = Integer.getInteger("bench.rows", 30_000);
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 5);
    private static final int WARM_UP_SECONDS = Integer.getInteger("bench.warmUp", 25);
    private static final int OWN_BATCH_ROWS = 1_000;
    private static final int EVENTS_PER_SECOND = 50;
    private static final int STEADY_EVENTS = 20 * EVENTS_PER_SECOND;
    private static final int READER_POLL_MILLIS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Clusters CLUSTERS = new Clusters();

    @RegisterExtension static final MariaDb MARIADB = new MariaDb("numbered");
    @RegisterExtension static final AfterAllCallback STOP = CLUSTERS::afterEach;

    private static Path directory;
    private static String cluster;

    /** Stops when the JVM exits. */
    private static EmbeddedPostgres postgres;

    private final List<Copy> copies = new ArrayList<>();

    @BeforeAll
    static void startAndWarmUp() throws Exception {
        directory = CLUSTERS.newDirectory();
        cluster =
                CLUSTERS.start(3, Clusters.DEFAULT_GROUPS, Distribution.find().shippedOptions())
                        .url();
        postgres =
                EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .setServerConfig("fsync", "on")
                        .setServerConfig("synchronous_commit", "on")
                        .start();
        Outbox outbox = inPostgres("warm_up");
        try (Copy copy = new Copy(directory, outbox.arguments("number"))) {
            awaitReady(copy);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WARM_UP_SECONDS);
            while (System.nanoTime() - end < 0) {
                double unused = numberingRate(outbox, 1);
            }
        }
        Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "DROP DATABASE warm_up (FORCE)");
    }

    @AfterEach
    void stopCopies() {
        copies.forEach(Copy::close);
    }

    @Test
    void backlogInPostgres() throws Exception {
        Outbox numbered = started(inPostgres("backlog"), 1);
        Outbox own = inPostgres("backlog_own");
        compare(
                "a backlog, against PostgreSQL's own UPDATE",
                () -> numberingRate(numbered, 1),
                () -> ownRate(own));
    }

    /** Both turns pass through the proxy, so that its work is not taken for the delay. */
    @Test
    void backlogOverADistance() throws Exception {
        Outbox outbox = inPostgres("distant");
        String proxy = "127.0.0.2";
        Files.writeString(
                outbox.file(), Files.readString(outbox.file()).replace("localhost", proxy));
        Duration delay = Duration.ofMillis(1);
        try (Link link = new Link(new InetSocketAddress(proxy, postgres.getPort()), null)) {
            started(outbox, 1);
            compare(
                    "a backlog with 1 ms to the database, against no delay",
                    () -> {
                        link.replies().addDelay(delay);
                        double rate = numberingRate(outbox, 1);
                        link.replies().addDelay(delay.negated());
                        return rate;
                    },
                    () -> numberingRate(outbox, 1));
            assertThat(link.replies().hits()).isPositive();
        }
    }

    @Test
    void backlogInMariaDb() throws Exception {
        Class<?> driver = DriverManager.getDriver(MARIADB.url()).getClass();
        Path jar = Path.of(driver.getProtectionDomain().getCodeSource().getLocation().toURI());
        Sql.execute(MARIADB.url(), "CREATE DATABASE own");
        Outbox numbered = Outbox.attach(cluster, "mariadb", MARIADB.url(), directory);
        String other = MARIADB.url().replace("/numbered", "/own");
        Outbox own = Outbox.attach(cluster, "mariadb_own", other, directory);
        started(numbered, 1, "--driver-jar=" + jar);
        compare(
                "a backlog, against MariaDB's own UPDATE",
                () -> numberingRate(numbered, 1),
                () -> ownRate(own));
    }

    @Test
    void backlogWithTwoCopies() throws Exception {
        Outbox two = started(inPostgres("two_copies"), 2);
        Outbox one = started(inPostgres("one_copy"), 1);
        compare(
                "two copies of the numbering, against one",
                () -> numberingRate(two, 2),
                () -> numberingRate(one, 1));
    }

    /** The first fifth of the events warms the processes up. */
    @Test
    void delayFromCommitToReader() throws Exception {
        Outbox outbox = started(inPostgres("steady"), 1);
        FutureTask<long[]> writer = new FutureTask<>(() -> writeSteadily(outbox));
        new Thread(writer, "writer").start();
        long[] read = read(outbox);
        long[] committed = writer.get();
        double[] millis =
                IntStream.range(STEADY_EVENTS / 5, STEADY_EVENTS)
                        .mapToDouble(i -> (read[i] - committed[i]) / 1e6)
                        .sorted()
                        .toArray();
        System.out.printf(
                "| delay from commit to reader, at %d events a second | median %.0f ms | 99th percentile %.0f ms |%n",
                EVENTS_PER_SECOND, median(millis), millis[millis.length * 99 / 100]);
    }

    private static Outbox inPostgres(String name) throws Exception {
        Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "CREATE DATABASE " + name);
        return Outbox.attach(cluster, name, postgres.getJdbcUrl("postgres", name), directory);
    }

    private Outbox started(Outbox outbox, int count, String... options) throws Exception {
        for (int i = 0; i < count; i++) {
            copies.add(new Copy(directory, outbox.arguments("number", options)));
        }
        copies.forEach(EventLogBench::awaitReady);
        return outbox;
    }

    private static void awaitReady(Copy copy) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () ->
                                assertThat(copy.get("/health/ready"))
                                        .as(copy.log())
                                        .startsWith("200"));
    }

    /** Prints the median ratio of two rates, its range, and the median of each rate. */
    private static void compare(String label, Callable<Double> measured, Callable<Double> base)
            throws Exception {
        List<Callable<Double>> turns = List.of(measured, base);
        double[][] rates = new double[2][ROUNDS];
        for (int round = -1; round < ROUNDS; round++) { // the first one is overwritten
            for (int i = 0; i < 2; i++) {
                int turn = Math.floorMod(round + i, 2);
                rates[turn][Math.max(0, round)] = turns.get(turn).call();
            }
        }
        double[] ratios =
                IntStream.range(0, ROUNDS)
                        .mapToDouble(round -> rates[0][round] / rates[1][round])
                        .sorted()
                        .toArray();
        System.out.printf(
                "| %s | %.2f (%.2f to %.2f) | %,.0f against %,.0f rows a second |%n",
                label,
                median(ratios),
                ratios[0],
                ratios[ROUNDS - 1],
                median(rates[0]),
                median(rates[1]));
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /**
     * The backlog commits while each copy's search waits for the table's lock. So the time includes
     * the search, but not the pause before it.
     */
    private static double numberingRate(Outbox outbox, int copies) throws SQLException {
        String waiting =
                outbox.isInPostgres()
                        ? "SELECT count(*) FROM pg_locks WHERE NOT granted"
                        : "SELECT count(*) FROM information_schema.processlist WHERE state LIKE 'Waiting for table%'";
        try (Connection database = DriverManager.getConnection(outbox.database());
                Statement writer = database.createStatement();
                Connection nodes = DriverManager.getConnection(cluster)) {
            long last = value(nodes, outbox.settled()) + BACKLOG;
            database.setAutoCommit(false);
            writer.execute(
                    outbox.isInPostgres()
                            ? "LOCK TABLE outbox"
                            : "LOCK TABLES outbox WRITE, seq_1_to_" + BACKLOG + " READ");
            writer.execute(outbox.insert(BACKLOG));
            awaitValue(database, waiting, copies);
            database.commit();
            if (!outbox.isInPostgres()) {
                writer.execute("UNLOCK TABLES");
            }
            long begin = System.nanoTime();
            awaitValue(nodes, outbox.settled(), last);
            double rate = rateSince(begin);
            assertThat(value(database, "SELECT count(number) FROM outbox")).isEqualTo(last);
            return rate;
        }
    }

    /** The database numbers a backlog by ranges of ids, and commits each range. */
    private static double ownRate(Outbox outbox) throws SQLException {
        try (Connection database = DriverManager.getConnection(outbox.database());
                Statement writer = database.createStatement();
                PreparedStatement update =
                        database.prepareStatement(
                                "UPDATE outbox SET number = id WHERE id > ? AND id <= ?")) {
            writer.execute(outbox.insert(BACKLOG));
            writer.execute(
                    outbox.isInPostgres()
                            ? "SET nextval.numbering = 'on'"
                            : "SET @nextval_numbering = 1");
            long last = value(database, "SELECT max(id) FROM outbox");
            long updated = 0;
            long begin = System.nanoTime();
            for (long after = last - BACKLOG; after < last; after += OWN_BATCH_ROWS) {
                update.setLong(1, after);
                update.setLong(2, after + OWN_BATCH_ROWS);
                updated += update.executeUpdate();
            }
            double rate = rateSince(begin);
            assertThat(updated).isEqualTo(BACKLOG);
            return rate;
        }
    }

    private static double rateSince(long beginNanos) {
        return BACKLOG * 1e9 / (System.nanoTime() - beginNanos);
    }

    /** Returns the time of each event's commit. */
    private static long[] writeSteadily(Outbox outbox) throws SQLException, InterruptedException {
        long[] committed = new long[STEADY_EVENTS];
        try (Connection database = DriverManager.getConnection(outbox.database());
                Statement writer = database.createStatement()) {
            long begin = System.nanoTime();
            for (int i = 0; i < STEADY_EVENTS; i++) {
                long due = begin + TimeUnit.SECONDS.toNanos(i) / EVENTS_PER_SECOND;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                writer.execute(outbox.insert(1));
                committed[i] = System.nanoTime();
            }
        }
        return committed;
    }

    /** Follows the log as the manual says, and returns the time at which it has read each event. */
    private static long[] read(Outbox outbox) throws SQLException {
        long[] read = new long[STEADY_EVENTS];
        try (Connection database = DriverManager.getConnection(outbox.database());
                Statement reader = database.createStatement();
                Connection nodes = DriverManager.getConnection(cluster)) {
            reader.execute("LISTEN nextval_settled");
            for (long position = 0; position < STEADY_EVENTS; ) {
                var unused =
                        database.unwrap(PGConnection.class).getNotifications(READER_POLL_MILLIS);
                long settled = value(nodes, outbox.settled());
                try (ResultSet event =
                        reader.executeQuery(
                                "SELECT id, number FROM outbox WHERE number > %d AND number <= %d ORDER BY number"
                                        .formatted(position, settled))) {
                    while (event.next()) {
                        assertThat(event.getLong(2)).isEqualTo(++position);
                        read[event.getInt(1) - 1] = System.nanoTime();
                    }
                }
            }
        }
        return read;
    }

    private static void awaitValue(Connection connection, String query, long least) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(25))
                .until(() -> value(connection, query) >= least);
    }

    /** Returns 0 for NULL. */
    private static long value(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }
}
