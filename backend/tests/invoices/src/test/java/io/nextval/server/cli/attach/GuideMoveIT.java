package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moves two busy databases with the commands of the guide, while an old worker keeps running. */
@SuppressWarnings("NullAway.Init")
final class GuideMoveIT extends AttachFixture {
    private static final int OLD_NUMBERS = 2_000;
    private static final String NEW_INVOICE =
            "INSERT INTO invoice (tenant, finalized_at) VALUES ('acme', '2026-03-02 09:00Z')";
    private static final String OLD_INVOICE =
            "INSERT INTO invoice (tenant, finalized_at, code) SELECT 'acme', '2026-03-01 09:00Z', 'INV-2026-' || n FROM generate_series(%d, %d, 2) n";

    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();
    private SharedPostgres postgres;
    private String guide;

    @Override
    AutoCloseable startServer(Path in) throws IOException {
        guide = Files.readString(SourceTree.ROOT.resolve("docs/develop/gap-free.md"));
        postgres = SharedPostgres.lease();
        return postgres;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(postgres.url("postgres", "postgres"), "CREATE DATABASE " + name);
        return postgres.url("postgres", name);
    }

    /** The guide's code block that begins with this text. */
    private String block(String start) {
        return AbstractTakeoverIT.printed(
                        guide, "(?s)```\\w+\n *(" + Pattern.quote(start) + ".*?)```")
                .replaceAll("(?m)^ +", "");
    }

    private Site region(String name, int firstNumber) throws Exception {
        Site site = empty(name);
        site.execute(
                block("CREATE TABLE invoice").split(";", -1)[0],
                OLD_INVOICE.formatted(firstNumber, OLD_NUMBERS));
        Files.writeString(
                site.file(),
                block("database =").replace("5432/shop", postgres.port() + "/" + name));
        return site;
    }

    /** Starts lines of the guide in a shell that has its variables. */
    private Process start(Site site, String lines) throws IOException {
        String variables =
                block("options=").lines().findFirst().orElseThrow()
                        + '\n'
                        + block("tables=").lines().findFirst().orElseThrow();
        ProcessBuilder shell =
                new ProcessBuilder(
                        "bash",
                        "-ec",
                        variables + '\n' + lines.replace("127.0.0.1:7650", site.cluster()));
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("PATH", Distribution.find().directory() + "/bin:/usr/bin:/bin");
        return shell.directory(site.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(site.directory().resolve("log").toFile()))
                .start();
    }

    private void run(Site site, String lines) throws Exception {
        int code = start(site, lines).waitFor();
        assertThat(code).as(Files.readString(site.directory().resolve("log"))).isZero();
    }

    @Test
    void noWriteFailsAndNoNumberComesTwice() throws Exception {
        Site eu = region("eu", 1);
        Site us = region("us", 2);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> writers =
                List.of(
                        threads.submit(() -> write(eu)),
                        threads.submit(() -> write(us)),
                        threads.submit(() -> work(us)));
        Process numbering = null;
        try {
            run(eu, block("tables="));
            run(eu, block("nextval attach 127.0.0.1:7650 $tables"));
            numbering = start(eu, "exec " + block("nextval number 127.0.0.1:7650 $tables"));
            for (Site site : List.of(eu, us)) {
                String last = site.rows("SELECT max(id) + 20 FROM invoice").get(0);
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () ->
                                        !site.rows(
                                                        "SELECT 1 FROM invoice WHERE code <> '' AND id > "
                                                                + last)
                                                .isEmpty());
            }
            run(eu, block("nextval audit 127.0.0.1:7650 $tables"));
            isOver.set(true);
            for (Future<?> writer : writers) {
                writer.get();
            }
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !eu.codes().contains("") && !us.codes().contains(""));
        } finally {
            isOver.set(true);
            threads.shutdown();
            if (numbering != null) {
                numbering.destroyForcibly().waitFor();
            }
        }

        List<Integer> numbers =
                Stream.concat(eu.codes().stream(), us.codes().stream())
                        .map(code -> Integer.valueOf(code.replace("INV-2026-", "")))
                        .sorted()
                        .toList();
        System.out.printf(
                "%d numbers; the old worker gave %d and was refused %d times; the longest write took %d ms%n",
                numbers.size(), accepted.get(), refused.get(), longestNanos.get() / 1_000_000);
        assertThat(numbers).isEqualTo(IntStream.rangeClosed(1, numbers.size()).boxed().toList());
        assertThat(accepted).hasPositiveValue();
        assertThat(refused).hasPositiveValue();
        eu.audit(0, us);
    }

    /** The new version of the application. */
    private Void write(Site site) throws SQLException {
        try (Connection connection = DriverManager.getConnection(site.database());
                Statement statement = connection.createStatement()) {
            statement.execute("SET lock_timeout = '" + Timeouts.seconds(1) + "s'");
            while (!isOver.get()) {
                long begin = System.nanoTime();
                statement.execute(NEW_INVOICE);
                longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
                pace();
            }
        }
        return null;
    }

    /** The worker that nobody has stopped. It continues the old counter. */
    private Void work(Site site) throws SQLException {
        try (Connection connection = DriverManager.getConnection(site.database());
                Statement statement = connection.createStatement()) {
            while (!isOver.get()) {
                int next = OLD_NUMBERS + accepted.get() + 1;
                try {
                    statement.execute(OLD_INVOICE.formatted(next, next));
                    accepted.incrementAndGet();
                } catch (SQLException e) {
                    assertThat(e.getMessage())
                            .containsAnyOf("only the numbering gives numbers", "duplicate key");
                    refused.incrementAndGet();
                }
                pace();
            }
        }
        return null;
    }

    private static void pace() {
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
}
