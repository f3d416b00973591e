package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Draws numbers with accounts, and settles or voids each. {@code settled} never goes back and never
 * passes an open number, and in the end the accounts say exactly what the clients did, with dates
 * of the wall clock. Numbers that {@code advance} skips are accounted for too.
 */
final class AccountsLoad implements Load {
    /** Above the largest clock jump that the harness injects. */
    private static final Duration CLOCK_ERROR_MAX = Duration.ofDays(4001);

    private final Map<Long, String> ended = new ConcurrentHashMap<>();

    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong settled = new AtomicLong();

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(bed.url(), "CREATE SEQUENCE IF NOT EXISTS invoices WITH ACCOUNTS");
                    Sql.execute(bed.url(), "CREATE SEQUENCE IF NOT EXISTS forms WITH ACCOUNTS");
                    return true;
                });
        return List.of(SequenceRule.ascending("invoices"));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                2,
                bed,
                history,
                seeds,
                session -> {
                    int step = session.random().nextInt(16);
                    if (step < 2) {
                        read(session);
                    } else if (step == 2) {
                        skip(session);
                    } else {
                        write(session);
                    }
                });
    }

    private void write(Session session) throws SQLException {
        String key = session.random().nextBoolean() ? "invoice " + keys.incrementAndGet() : null;
        long number =
                key == null ? session.next("invoices", 1) : session.numberFor("invoices", key);
        boolean cancelled = session.random().nextInt(5) == 0;
        ended.put(number, (cancelled ? "void " : "settled ") + key);
        boolean byKey = key != null && session.random().nextBoolean();
        String sql =
                (cancelled ? "SELECT void('invoices', " : "SELECT settle('invoices', ")
                        + (byKey ? "key => ?" : "?")
                        + (cancelled ? ", reason => 'cancelled')" : ")");
        assertThat(session.one(sql, byKey ? requireNonNull(key) : number))
                .as("numbers ended by %s of %d", sql, number)
                .isOne();
    }

    /** Moves a second sequence forward past a number with a key, which keeps that number. */
    private void skip(Session session) throws SQLException {
        String key = "form " + keys.incrementAndGet();
        long number = session.one("SELECT number_for('forms', ?)", key);
        assertThat(session.one("SELECT advance('forms', ?, 'paper')", number + 3))
                .as("advance()")
                .isGreaterThanOrEqualTo(number + 3);
        assertThat(session.one("SELECT number_for('forms', ?)", key)).as(key).isEqualTo(number);
    }

    private void read(Session session) throws SQLException {
        long before = settled.get();
        long now = session.one("SELECT settled('invoices')");
        assertThat(now).as("settled()").isGreaterThanOrEqualTo(before);
        assertThat(LongStream.rangeClosed(before + 1, now))
                .as("settled()")
                .allMatch(ended::containsKey);
        settled.accumulateAndGet(now, Math::max);
    }

    @Override
    public void verify(Session session) throws SQLException {
        Map<Long, String> stored = new HashMap<>();
        try (Statement statement = session.connection().createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT number, state, key, drawn_at FROM nextval.numbers WHERE sequence_name = 'invoices'")) {
            while (rows.next()) {
                assertThat(rows.getTimestamp(4))
                        .as("drawn_at of %d", rows.getLong(1))
                        .isCloseTo(Instant.now(), CLOCK_ERROR_MAX.toMillis());
                stored.put(rows.getLong(1), rows.getString(2) + " " + rows.getString(3));
            }
        }
        assertThat(
                        session.one(
                                "SELECT coalesce(sum(\"count\") - max(last_number), 0) FROM nextval.numbers WHERE sequence_name = 'forms'"))
                .as("numbers without an account, or with two")
                .isZero();
        assertThat(stored.size()).as("accounts").isEqualTo(ended.size());
        ended.forEach(
                (number, end) ->
                        assertThat(stored.get(number)).as("account %d", number).isEqualTo(end));
    }
}
