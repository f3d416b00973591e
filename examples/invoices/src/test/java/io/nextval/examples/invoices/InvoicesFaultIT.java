package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.examples.harness.Readme;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs the example as its README says, and then under load while the leader is killed. */
@Timeout(300)
final class InvoicesFaultIT {
    private static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
    private static final int KILLED = 137;
    private static final int CLERKS = 4;
    private static final int INVOICES_EACH = 25;
    private static final int KILL_AFTER = 30;
    private static final LocalDate MARCH = LocalDate.of(2027, 3, 31);
    private static final LocalDate APRIL = LocalDate.of(2027, 4, 1);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void noNumberIsMissingAfterTheDeathOfTheLeaderAndOfAClerk() throws Exception {
        TestCluster cluster = clusters.start(3);
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start()) {
            String database = postgres.getJdbcUrl("postgres", "postgres");
            Readme readme = Readme.ofThisModule();
            Map<String, String> variables =
                    Map.of(
                            "URL",
                            cluster.url(),
                            "DATABASE",
                            database,
                            "JAVA_TOOL_OPTIONS",
                            FAST_START);
            readme.assertShows(readme.run(variables));

            try (ConfigurableApplicationContext application =
                    new SpringApplicationBuilder(InvoicesApplication.class)
                            .run("--URL=" + cluster.url(), "--DATABASE=" + database)) {
                InvoiceService invoices = application.getBean(InvoiceService.class);
                Accounts accounts = application.getBean(Accounts.class);
                JdbcClient tables = application.getBean(JdbcClient.class);
                sendWhileTheLeaderIsKilled(invoices, cluster);
                assertNoGaps(tables, accounts, MARCH, "INV/26-27/");
                assertNoGaps(tables, accounts, APRIL, "INV/27-28/");
                assertThatRacingClerksShareOneInvoice(invoices);
                assertThatRecoveryVoidsTheNumberOfACancelledInvoice(invoices, accounts, tables);
            }
        }
    }

    private static void sendWhileTheLeaderIsKilled(InvoiceService invoices, TestCluster cluster)
            throws Exception {
        cluster.awaitLeadersWhereTheyBelong();
        int group = cluster.groupOf("invoices");
        AtomicInteger sent = new AtomicInteger();
        concurrently(
                () -> {
                    for (int i = 0; i < INVOICES_EACH; i++) {
                        invoices.send(invoices.purchase("initech", MARCH));
                        invoices.send(invoices.purchase("initech", APRIL));
                        if (sent.incrementAndGet() == KILL_AFTER) {
                            assertThat(cluster.leaderOf(group).kill()).isEqualTo(KILLED);
                        }
                    }
                    return "done";
                });
    }

    /** The database and the cluster's accounts both have each number of the fiscal year once. */
    private static void assertNoGaps(
            JdbcClient tables, Accounts accounts, LocalDate day, String prefix) {
        int count = CLERKS * INVOICES_EACH;
        List<String> expected =
                IntStream.rangeClosed(1, count)
                        .mapToObj(n -> prefix + "%06d".formatted(n))
                        .toList();
        String sql =
                "SELECT code FROM invoice WHERE tenant = 'initech' AND issued_on = ? ORDER BY number";
        assertThat(tables.sql(sql).param(day).query(String.class).list()).isEqualTo(expected);

        LocalDate start = LocalDate.of(day.minusMonths(3).getYear(), 4, 1);
        Accounts.Summary summary = new Accounts.Summary("initech", start, count, 0, 0);
        assertThat(accounts.summaries()).contains(summary);
        assertThat(accounts.lines(summary)).extracting(Accounts.Line::code).isEqualTo(expected);
    }

    private static void assertThatRacingClerksShareOneInvoice(InvoiceService invoices)
            throws Exception {
        long purchase = invoices.purchase("hooli", APRIL);
        assertThat(concurrently(() -> invoices.send(purchase).code))
                .containsOnly("INV/27-28/000001");
        assertThat(invoices.send(invoices.purchase("hooli", APRIL)).code)
                .isEqualTo("INV/27-28/000002");
        assertThatThrownBy(() -> invoices.cancel(purchase, "too late"))
                .hasMessage("INV/27-28/000001 is already SENT");
    }

    /** The UPDATE leaves what a crash between the commit and the call of void would leave. */
    private static void assertThatRecoveryVoidsTheNumberOfACancelledInvoice(
            InvoiceService invoices, Accounts accounts, JdbcClient tables) {
        long purchase = invoices.purchase("umbrella", APRIL);
        invoices.issue(purchase);
        tables.sql("UPDATE invoice SET status = 'CANCELLED', reason = 'typo' WHERE purchase_id = ?")
                .param(purchase)
                .update();
        assertThat(accounts.openPurchases()).containsExactly(purchase);

        assertThat(invoices.recover()).isEmpty();
        assertThat(accounts.summaries()).contains(new Accounts.Summary("umbrella", APRIL, 0, 1, 0));
    }

    private static List<String> concurrently(Callable<String> clerk) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(CLERKS);
        try {
            List<String> results = new ArrayList<>();
            for (Future<String> each : pool.invokeAll(Collections.nCopies(CLERKS, clerk))) {
                results.add(each.get());
            }
            return results;
        } finally {
            pool.shutdownNow();
        }
    }
}
