package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Millions of invoices of 10,000 tenants, with the keys of the numbering after the commit. */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class CapacityBench {
    private static final int TENANTS = 10_000;
    private static final int IN_BATCH = 500;
    private static final int PER_DAY = 100_000;
    private static final LocalDate FIRST_DATE = LocalDate.of(2026, 1, 1);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void sevenMillionInvoicesFitIntoFourGibibytes() throws Exception {
        TestCluster cluster =
                clusters.start(
                        1, Clusters.DEFAULT_GROUPS, Distribution.find().shippedOptions(), "-Xmx4g");
        fill(cluster.url(), 7_000_000, Writer.nullWriter());

        assertThat(
                        Sql.rows(
                                cluster.url(),
                                "SELECT accounts FROM nextval.sequence_usage WHERE name = 'invoices'"))
                .containsExactly("7000000");
        System.out.println(Sql.rows(cluster.url(), "SELECT * FROM nextval.problems"));
        cluster.killAll();
        long begin = System.nanoTime();
        cluster.restartAll();
        assertThat(
                        Sql.rows(
                                cluster.url(),
                                "SELECT nextcode('invoices', series => 'new', on_date => '2026-01-01')"))
                .containsExactly("INV-2026-1");
        System.out.printf("first number %.1f s after a kill%n", secondsSince(begin));
    }

    @Test
    void aMillionAccountsAreSummarizedBesideACallerAndAudited(@TempDir Path directory)
            throws Exception {
        TestCluster cluster =
                clusters.start(
                        3, Clusters.DEFAULT_GROUPS, Distribution.find().shippedOptions(), "-Xmx2g");
        String url = cluster.url();
        Path documents = directory.resolve("invoices.csv");
        try (Writer out = Files.newBufferedWriter(documents)) {
            fill(url, 1_000_000, out);
        }
        Sql.execute(url, "CREATE SEQUENCE orders");
        long begin = System.nanoTime();
        measureCaller("before", url, () -> secondsSince(begin) > 20);

        Sql.execute(url, "ALTER SEQUENCE invoices KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        String keys = "SELECT keys FROM nextval.sequence_usage WHERE name = 'invoices'";
        measureCaller("while summarizing", url, () -> Sql.rows(url, keys).get(0).equals("0"));

        long auditBegin = System.nanoTime();
        Process audit =
                new ProcessBuilder(
                                Distribution.find().directory().resolve("bin/nextval").toString(),
                                "audit",
                                url,
                                "--sequence",
                                "invoices",
                                "--documents",
                                documents.toString())
                        .redirectErrorStream(true)
                        .start();
        String report = new String(audit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(audit.waitFor()).as(report).isZero();
        System.out.printf("audit: %.1f s%n", secondsSince(auditBegin));
        report.lines().limit(12).forEach(System.out::println);
    }

    /** Draws without a pause from another sequence of the group, until the condition holds. */
    private static void measureCaller(String when, String url, Callable<Boolean> done)
            throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        FutureTask<LongSummaryStatistics> caller =
                new FutureTask<>(
                        () -> {
                            LongSummaryStatistics nanos = new LongSummaryStatistics();
                            try (Connection connection = DriverManager.getConnection(url);
                                    PreparedStatement next =
                                            connection.prepareStatement(
                                                    "SELECT nextval('orders')")) {
                                next.execute();
                                while (!stop.get()) {
                                    long begin = System.nanoTime();
                                    next.execute();
                                    nanos.accept(System.nanoTime() - begin);
                                }
                            }
                            return nanos;
                        });
        long begin = System.nanoTime();
        new Thread(caller, "caller").start();
        try {
            await().pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(10)).until(done);
        } finally {
            stop.set(true);
        }
        LongSummaryStatistics nanos = caller.get();
        System.out.printf(
                "%s, %.0f s: %,d calls, mean %.1f ms, longest %.0f ms%n",
                when,
                secondsSince(begin),
                nanos.getCount(),
                nanos.getAverage() / 1e6,
                nanos.getMax() / 1e6);
    }

    /** Draws and settles invoices, and writes them as the application's export. */
    private static void fill(String url, int count, Writer export)
            throws SQLException, IOException {
        Sql.execute(
                url,
                "CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS PROTECTED");
        export.write("series,code,on_date,key\n");
        SplittableRandom random = new SplittableRandom(1);
        int[] last = new int[TENANTS];
        String marks = String.join(",", Collections.nCopies(IN_BATCH, "?"));
        long begin = System.nanoTime();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode('invoices', key => ?, series => ?, on_date => ?)");
                PreparedStatement settle =
                        connection.prepareStatement(
                                "SELECT settle('invoices', key => ARRAY[%s], series => ARRAY[%s])"
                                        .formatted(marks, marks))) {
            for (int done = 0; done < count; done += IN_BATCH) {
                LocalDate date = FIRST_DATE.plusDays(done / PER_DAY);
                for (int i = 1; i <= IN_BATCH; i++) {
                    int tenant = random.nextInt(TENANTS);
                    String series = "tenant-" + (10_000 + tenant);
                    String key =
                            "invoice.code@3fa94c01be77:"
                                    + new UUID(random.nextLong(), random.nextLong());
                    draw.setString(1, key);
                    draw.setString(2, series);
                    draw.setObject(3, date);
                    draw.addBatch();
                    settle.setString(i, key);
                    settle.setString(IN_BATCH + i, series);
                    last[tenant]++;
                    export.write(
                            series + ",INV-2026-" + last[tenant] + "," + date + "," + key + "\n");
                }
                draw.executeBatch();
                settle.execute();
            }
        }
        System.out.printf("%,d invoices in %.0f s%n", count, secondsSince(begin));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
