package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Size;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Callers of one sequence through each protocol, which record their longest wait. */
final class DiskCallers implements AutoCloseable {
    private static final Pattern POSTGRES = Pattern.compile("postgres (127\\.0\\.0\\.1:\\d+)");
    private static final long PAUSE_NANOS = Size.of(40_000_000, 10_000_000);

    private record Caller(String name, AtomicLong answers, AtomicLong longestNanos) {}

    private final String sequence;
    private final List<Caller> callers = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private final Set<Long> numbers = ConcurrentHashMap.newKeySet();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private volatile boolean stopped;

    DiskCallers(String sequence) {
        this.sequence = sequence;
    }

    void jdbc(String url) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connections.add(connection);
        start(url, () -> next(connection));
    }

    /** Needs {@code --postgres}. */
    void postgres(NodeProcess node) throws SQLException {
        await().atMost(Duration.ofSeconds(60)).until(() -> POSTGRES.matcher(node.log()).find());
        Matcher address = POSTGRES.matcher(node.log());
        assertThat(address.find()).isTrue();
        jdbc("jdbc:postgresql://" + address.group(1) + "/nextval?user=anna");
    }

    void http(NodeProcess node) {
        URI uri =
                URI.create(
                        "http://127.0.0.1:%d/v1/sequences/%s/next"
                                .formatted(node.address().httpPort(), sequence));
        HttpRequest next =
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build();
        start(
                uri.toString(),
                () ->
                        Long.parseLong(
                                http.send(next, HttpResponse.BodyHandlers.ofString())
                                        .body()
                                        .strip()));
    }

    private long next(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT nextval('" + sequence + "')")) {
            row.next();
            return row.getLong(1);
        }
    }

    private void start(String name, Callable<Long> draw) {
        Caller caller = new Caller(name, new AtomicLong(), new AtomicLong());
        callers.add(caller);
        Thread thread = new Thread(() -> run(caller, draw), "disk-caller");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Caller caller, Callable<Long> draw) {
        try {
            while (!stopped) {
                long begin = System.nanoTime();
                long number = draw.call();
                caller.longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
                if (!numbers.add(number)) {
                    errors.add(number + " was issued twice");
                }
                caller.answers.incrementAndGet();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (Exception e) {
            errors.add(caller.name + ": " + e);
        }
    }

    /** Waits until each caller has received this many more numbers. */
    void awaitAnswers(int more) {
        List<Long> before = callers.stream().map(caller -> caller.answers.get()).toList();
        for (int i = 0; i < callers.size(); i++) {
            Caller caller = callers.get(i);
            long goal = before.get(i) + more;
            await("numbers through " + caller.name)
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !errors.isEmpty() || caller.answers.get() >= goal);
        }
        assertThat(errors).isEmpty();
    }

    void forgetWaits() {
        callers.forEach(caller -> caller.longestNanos.set(0));
    }

    void assertWaitedAtMost(Duration limit) {
        for (Caller caller : callers) {
            Duration longest = Duration.ofNanos(caller.longestNanos.get());
            System.out.println("longest wait: " + longest.toMillis() + " ms, " + caller.name);
            assertThat(longest).as(caller.name).isLessThanOrEqualTo(limit);
        }
    }

    @Override
    public void close() throws SQLException {
        stopped = true;
        for (Connection connection : connections) {
            connection.abort(Runnable::run);
        }
    }
}
