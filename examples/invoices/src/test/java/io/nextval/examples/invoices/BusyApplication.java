package io.nextval.examples.invoices;

import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl;
import org.hibernate.cfg.Configuration;
import org.slf4j.LoggerFactory;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

/**
 * The example's entity under load, in a process that the test kills. Until its input ends, it
 * commits invoices and abandons others, and prints a line for each commit and each failure.
 */
final class BusyApplication {
    static final int TENANTS = 50;
    static final int THREADS = 2;

    /** Leaves processor time for the instance that is starting. */
    private static final long PAUSE_NANOS = Size.of(100_000_000, 40_000_000);

    private static final LocalDate DAY = LocalDate.of(2027, 3, 31);

    /** Where the numbering stops, so that the test can kill the process there. */
    enum Step {
        COMMITTED("before prepareStatement SELECT .* IN \\([?, ]*\\)"),
        DRAWN("before prepareStatement UPDATE .* RETURNING .*"),
        STORED("after executeQuery UPDATE .* RETURNING .*");

        private final String call;

        Step(String call) {
            this.call = call;
        }
    }

    private final String name = UUID.randomUUID().toString();
    private final AtomicInteger orders = new AtomicInteger();
    private final Queue<Step> stops;
    private volatile boolean ended;

    private BusyApplication(String steps) {
        stops =
                Stream.of(Step.values())
                        .filter(step -> steps.contains(step.name()))
                        .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
    }

    /**
     * The arguments are up to one {@link Step} for each database, the cluster's URL, and those of
     * the databases.
     */
    public static void main(String[] args) throws Exception {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("ROOT"))
                .setLevel(ch.qos.logback.classic.Level.ERROR);
        BusyApplication application = new BusyApplication(args[0]);
        List<SessionFactory> databases =
                Stream.of(args)
                        .skip(2)
                        .map(database -> application.open(args[1], database))
                        .toList();
        List<Thread> clerks =
                IntStream.range(0, THREADS)
                        .mapToObj(
                                i ->
                                        new Thread(
                                                () ->
                                                        application.work(
                                                                databases.get(
                                                                        i % databases.size()))))
                        .toList();
        clerks.forEach(Thread::start);
        System.in.readAllBytes();
        application.ended = true;
        for (Thread clerk : clerks) {
            clerk.join();
        }
        Instant end = Instant.now();
        // A number that an outage has left open is settled by a later search.
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                requireNonNull(Backlog.ofJvm()).waiting() == 0
                                        && Sql.rows(
                                                        args[1],
                                                        "SELECT 1 FROM nextval.numbers WHERE state = 'open' AND drawn_at < '"
                                                                + end
                                                                + "'")
                                                .isEmpty());
        databases.forEach(SessionFactory::close);
    }

    /**
     * With one connection, a numbering that held it while waiting for the cluster would stop the
     * clerks.
     */
    private SessionFactory open(String cluster, String database) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(database);
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(9_000);
        Configuration configuration =
                new Configuration()
                        .addAnnotatedClass(Invoice.class)
                        .setPhysicalNamingStrategy(new PhysicalNamingStrategySnakeCaseImpl());
        configuration
                .getProperties()
                .putAll(
                        Map.of(
                                "hibernate.connection.datasource",
                                stopping(DataSource.class, pool, ""),
                                "nextval.url",
                                cluster,
                                "nextval.settleInterval",
                                "2"));
        return configuration.buildSessionFactory();
    }

    private void work(SessionFactory database) {
        while (!ended) {
            LockSupport.parkNanos(PAUSE_NANOS);
            int order = orders.getAndIncrement();
            Invoice invoice = new Invoice(name + "-" + order, "tenant " + order % TENANTS, DAY);
            try {
                if (order % 4 == 0) {
                    database.inSession(
                            session ->
                                    abandon(
                                            session,
                                            new Invoice(
                                                    "abandoned " + invoice.orderId,
                                                    invoice.tenant,
                                                    DAY),
                                            order / 4 % 3));
                }
                database.inTransaction(session -> session.persist(invoice));
                System.out.println(
                        NextvalDocuments.await(database, invoice, Duration.ofMillis(100))
                                ? "numbered " + invoice.orderId + "|" + invoice.code
                                : "waiting");
            } catch (RuntimeException e) {
                System.out.println("failed " + e);
            }
        }
    }

    /** Inserts an invoice that never commits, although {@code commit} may return. */
    private static void abandon(Session session, Invoice invoice, int way) {
        session.beginTransaction();
        Savepoint before = session.doReturningWork(Connection::setSavepoint);
        session.persist(invoice);
        session.flush();
        if (way == 0) {
            session.getTransaction().rollback();
            return;
        }
        session.doWork(
                way == 1
                        ? connection -> connection.rollback(before)
                        : BusyApplication::catchAnError);
        session.getTransaction().commit();
    }

    private static void catchAnError(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO optional_log VALUES (1)");
        } catch (
                SQLException
                        e) { // PostgreSQL has aborted the transaction, and the application does not
            // notice.
        }
    }

    /** A statement's calls are described by its text. */
    private <T> T stopping(Class<T> type, T target, String sql) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    String call = method.getName() + " " + (arguments == null ? sql : arguments[0]);
                    pass("before " + call);
                    try {
                        Object result = method.invoke(target, arguments);
                        pass("after " + call);
                        if (result instanceof PreparedStatement statement) {
                            return stopping(
                                    PreparedStatement.class, statement, (String) arguments[0]);
                        }
                        return result instanceof Connection connection
                                ? stopping(Connection.class, connection, "")
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void pass(String call) throws InterruptedException {
        Step stop = stops.peek();
        if (stop != null
                && orders.get() > 10
                && Thread.currentThread().getName().equals("nextval-number")
                && call.matches(stop.call)
                && stops.remove(stop)) {
            System.out.println("stopped");
            new CountDownLatch(1).await();
        }
    }
}
