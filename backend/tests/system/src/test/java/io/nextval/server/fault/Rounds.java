package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Callers that repeat a round of statements while a test kills the nodes that lead the groups they
 * go to. A round throws or fails an assertion when something is wrong.
 */
final class Rounds {
    private static final int KILL_NINE = 137;
    private static final String MAY_BE_STALE = "01NV2";

    /** One round; its number is never used twice by a caller. */
    interface Round {
        void run(int number) throws SQLException;
    }

    /** A node was down between these two values of {@link System#nanoTime}. */
    record Kill(String node, long fromNanos, long untilNanos) {}

    private final TestCluster cluster;
    private final List<Kill> kills = new ArrayList<>();
    private final AtomicBoolean stop = new AtomicBoolean();
    private final AtomicInteger done = new AtomicInteger();

    /** A caller holds the read lock during each round. */
    private final ReadWriteLock turns = new ReentrantReadWriteLock(true);

    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> callers = new ArrayList<>();

    Rounds(TestCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Counts rows of the catalog. During an election a node may return its last known state, with a
     * warning; only an answer without that warning must be up to date.
     */
    static int count(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            while (true) {
                try (ResultSet row = statement.executeQuery(query)) {
                    assertThat(row.next()).isTrue();
                    SQLWarning warning = statement.getWarnings();
                    if (warning == null) {
                        return row.getInt(1);
                    }
                    assertThat(warning.getSQLState()).isEqualTo(MAY_BE_STALE);
                    System.out.println(
                            "asking again after " + row.getInt(1) + ": " + warning.getMessage());
                }
            }
        }
    }

    void repeat(String name, Round round) {
        Thread caller =
                new Thread(
                        () -> {
                            try {
                                for (int i = 0; !stop.get(); i++) {
                                    run(round, i);
                                }
                            } catch (SQLException | RuntimeException | AssertionError e) {
                                failures.add(e);
                            }
                        },
                        name);
        caller.setDaemon(true);
        callers.add(caller);
        caller.start();
    }

    private void run(Round round, int number) throws SQLException {
        turns.readLock().lock();
        try {
            round.run(number);
            done.incrementAndGet();
        } finally {
            turns.readLock().unlock();
        }
    }

    /**
     * Lets some rounds pass, and kills the group's leader while every caller is in a round. Each
     * must complete that round without the node, and then rests while the node starts again.
     */
    void killLeaderAfter(int rounds, int group) throws InterruptedException {
        int before = done.get();
        await("rounds before the kill of group " + group + "'s leader")
                .atMost(Duration.ofSeconds(60))
                .failFast(() -> assertThat(failures).isEmpty())
                .until(() -> done.get() >= before + rounds);
        NodeProcess leader = cluster.leaderOf(group);
        long from = System.nanoTime();
        assertThat(leader.kill()).isEqualTo(KILL_NINE);
        turns.writeLock().lockInterruptibly();
        try {
            assertThat(cluster.awaitOtherLeader(group, leader)).isNotEqualTo(leader);
            cluster.restart(leader);
            kills.add(new Kill(leader.id(), from, System.nanoTime()));
        } finally {
            turns.writeLock().unlock();
        }
    }

    List<Kill> kills() {
        return List.copyOf(kills);
    }

    /** Stops the callers, and asserts that all their rounds succeeded. */
    void end() throws InterruptedException {
        stop.set(true);
        for (Thread caller : callers) {
            caller.join(Duration.ofSeconds(90).toMillis());
            assertThat(caller.isAlive()).as("%s has ended", caller.getName()).isFalse();
        }
        assertThat(failures).isEmpty();
    }
}
