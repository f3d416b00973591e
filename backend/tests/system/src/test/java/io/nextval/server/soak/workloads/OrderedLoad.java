package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Position;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.SequenceRule;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Sequences with {@code CACHE n ORDER}, through JDBC, PostgreSQL's protocol and HTTP. Most get only
 * single draws, which keep their blocks open. One is renamed. Another gets everything that closes a
 * block: keys, DDL, advances and reads. Beside nodes of the last release, they are all strict.
 */
public final class OrderedLoad implements Load {
    /** Small enough that blocks reach it, so that the checker's bound is a tight one. */
    public static final int CACHE = 50;

    /** The driver leaves a silent node after half of its {@code answerTimeout} at the earliest. */
    public static final Duration RETRY_AFTER = Duration.ofMillis(750);

    private static final int ANSWER_TIMEOUT_MILLIS = 1_500;
    private static final String KIND = Testbed.isMixed() ? "strict" : "ordered";
    private static final String OPTIONS =
            Testbed.isMixed() ? "NO CACHE" : "CACHE " + CACHE + " ORDER";
    private static final String BUSY = "ordered_busy";
    private static final List<String> PLAIN =
            Stream.concat(
                            StrictLoad.spread("ordered_", 3).stream(),
                            Stream.of(StayingClient.SEQUENCE))
                    .toList();
    private static final List<String> DDL_STATEMENTS =
            List.of(
                    "ALTER SEQUENCE %s MAXVALUE 1000000000",
                    "COMMENT ON SEQUENCE %s IS 'in use'",
                    "GRANT USAGE ON SEQUENCE %s TO PUBLIC",
                    "ALTER SEQUENCE %s NO MAXVALUE",
                    "REVOKE USAGE ON SEQUENCE %s FROM PUBLIC",
                    "ALTER SEQUENCE %s " + OPTIONS);
    private static final int ROWS_MAX = 4;
    private static final int SKIPPED_MAX = 20;

    private final AtomicInteger turns = new AtomicInteger();
    private final AtomicInteger keys = new AtomicInteger();

    /** Until the first draw, a read has no last value to show. */
    private volatile boolean drawn;

    private int jdbcClients;

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        List<SequenceRule> rules = new ArrayList<>();
        for (String sequence : Stream.concat(PLAIN.stream(), Stream.of(BUSY)).toList()) {
            create(bed.url(), sequence);
            rules.add(rule(sequence));
        }
        create(bed.url(), bed.renamedOrdered().name().substring("public.".length()));
        rules.add(rule(RENAMED_ORDERED));
        return rules;
    }

    private static SequenceRule rule(String sequence) {
        return Testbed.isMixed()
                ? SequenceRule.ascending(sequence)
                : SequenceRule.ordered(sequence, CACHE);
    }

    /** A sequence stays strict until the cluster knows the versions of all its nodes. */
    private static void create(String url, String sequence) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE " + sequence);
        await().atMost(Testbed.RECOVERY_LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(
                        () -> {
                            Sql.execute(url, "ALTER SEQUENCE " + sequence + " " + OPTIONS);
                            assertThat(Sql.rows(url, kindOf(sequence))).containsExactly(KIND);
                        });
    }

    private static String kindOf(String sequence) {
        return "SELECT strictness FROM nextval.sequences WHERE name = '" + sequence + "'";
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        List<Workload.Client> clients = new ArrayList<>();
        for (Session.Step step :
                List.<Session.Step>of(
                        session -> session.next(nextPlain(), 1),
                        session -> drawRenamed(session, bed.renamedOrdered()),
                        this::drawBusy,
                        this::disturb)) {
            // A shared connection would also break for the silence of another client's call.
            int number = ++jdbcClients;
            String url = bed.url() + "?answerTimeout=" + (ANSWER_TIMEOUT_MILLIS + number);
            clients.addAll(Session.clients(1, url, i -> bed.driver(number), history, seeds, step));
        }
        clients.add(through(new PostgresEndpoint(bed.postgresPorts()), history, seeds.nextLong()));
        clients.add(through(new HttpEndpoint(bed.httpPorts()), history, seeds.nextLong()));
        bed.addresses().forEach(node -> clients.add(new StayingClient(node, history)));
        return clients;
    }

    private String nextPlain() {
        return PLAIN.get(turns.getAndIncrement() % PLAIN.size());
    }

    /** Half of the keys were used before, possibly through another protocol. */
    private String key(Random random) {
        return BUSY
                + " "
                + (random.nextBoolean() ? keys.incrementAndGet() : random.nextInt(1 + keys.get()));
    }

    private static void drawRenamed(Session session, RenamedSequence sequence) throws SQLException {
        HistoryRecorder.Call call = session.history().invoke(RENAMED_ORDERED, 1);
        try {
            call.granted(Range.of(session.underItsName(sequence, "nextval('%s')")));
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
    }

    private void drawBusy(Session session) throws SQLException {
        Random random = session.random();
        if (random.nextInt(6) == 0) {
            session.numberFor(BUSY, key(random));
        } else {
            session.next(BUSY, random.nextBoolean() ? 1 : 1 + random.nextInt(ROWS_MAX));
        }
        drawn = true;
    }

    /** The draws before and after a statement open a block, and show whether it has closed. */
    private void disturb(Session session) throws SQLException {
        Random random = session.random();
        long before = session.next(BUSY, 1);
        switch (random.nextInt(12)) {
            case 0, 1 ->
                    session.execute(
                            DDL_STATEMENTS
                                    .get(random.nextInt(DDL_STATEMENTS.size()))
                                    .replace("%s", BUSY));
            case 2 -> advance(session, before, "SELECT advance('%s', %d)");
            case 3 ->
                    advance(
                            session,
                            before,
                            "SELECT setval('%1$s', greatest((SELECT last_value FROM %1$s), %2$d))");
            case 4 -> read(session, "SELECT last_value FROM " + BUSY);
            case 5 ->
                    read(
                            session,
                            "SELECT last_value FROM pg_sequences WHERE sequencename = '"
                                    + BUSY
                                    + "'");
            default -> {
                return;
            }
        }
        session.next(BUSY, 1);
    }

    private static void advance(Session session, long after, String form) throws SQLException {
        long target = after + 1 + session.random().nextInt(SKIPPED_MAX);
        long begin = System.nanoTime();
        long lastValue = session.one(form.formatted(BUSY, target));
        long end = System.nanoTime();
        session.history().add(new Position.Advance(BUSY, begin, end, after, target));
        session.history().add(new Position.Read(BUSY, begin, end, lastValue));
        assertThat(lastValue).as(form, BUSY, target).isGreaterThanOrEqualTo(target);
    }

    /** Without a quorum, a query may time out, or show a stale value with a warning. */
    private static void read(Session session, String query) throws SQLException {
        long begin = System.nanoTime();
        try (Statement statement = session.connection().createStatement();
                ResultSet row = statement.executeQuery(query)) {
            if (statement.getWarnings() == null) {
                long lastValue = Sql.range(row, 1).first();
                session.history().add(new Position.Read(BUSY, begin, System.nanoTime(), lastValue));
            }
        } catch (SQLTransientException e) {
            System.out.println("no answer to " + query + ": " + e.getMessage());
        }
    }

    private Workload.Client through(Endpoint endpoint, HistoryRecorder history, long seed) {
        Random random = new Random(seed);
        return new Workload.Client() {
            @Override
            public void call() throws IOException, SQLException {
                int step = random.nextInt(12);
                if (step == 0) {
                    endpoint.draw(BUSY, key(random), history, random);
                } else if (step == 1 && drawn) {
                    endpoint.read(BUSY, history);
                } else if (step < 4) {
                    endpoint.drawOnce(BUSY, 1 + random.nextInt(ROWS_MAX), history);
                } else {
                    endpoint.drawOnce(nextPlain(), 1, history);
                }
            }

            @Override
            public void close() {
                endpoint.disconnect();
            }
        };
    }

    /** No fault and no statement has changed the kind. */
    @Override
    public void verify(Session session) throws SQLException {
        for (String sequence : List.of(BUSY, StayingClient.SEQUENCE)) {
            assertThat(session.text(kindOf(sequence))).as(sequence).isEqualTo(KIND);
        }
    }
}
