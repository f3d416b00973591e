package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.examples.harness.Readme;
import io.nextval.examples.harness.Run;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the example as its README says, and then a drill: faults under load, the loss of the
 * cluster, and one restore.
 */
@Timeout(400)
final class InvoicesFaultIT {
    private static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
    private static final int KILLED = 137;
    private static final List<String> INSTANCES = List.of("a", "b");
    private static final String QUERY =
            "SELECT tenant AS series, code, issued_on AS on_date, order_id AS key FROM invoice";
    private static final String OF_TENANTS = " FROM invoice WHERE tenant LIKE 'tenant %'";
    private static final String NUMBER = "substr(code, 11)::int";

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Map<String, ClientProcess> running = new HashMap<>();
    private final Map<String, AtomicInteger> issued = new HashMap<>();
    private String url = "";
    private String database = "";

    @AfterEach
    void killApplications() {
        running.values().forEach(ClientProcess::close);
    }

    @Test
    void noNumberIsMissingAfterTheDeathOfTheLeaderAndOfAClerk(@TempDir Path directory)
            throws Exception {
        TestCluster cluster = clusters.start(3);
        url = cluster.url();
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start()) {
            database = postgres.getJdbcUrl("postgres", "postgres");
            Readme readme = Readme.ofThisModule();
            readme.assertShows(readme.run(variables()), "States as of .*", "jdbc:postgresql:\\S*");

            INSTANCES.forEach(this::start);
            awaitMoreInvoices();
            assertThat(cluster.leaderOf(cluster.groupOf("invoices")).kill()).isEqualTo(KILLED);
            awaitMoreInvoices();
            INSTANCES.forEach(this::kill);
            INSTANCES.forEach(this::start);
            awaitMoreInvoices();
            Path dump = directory.resolve("backup.sql");
            assertExit(0, "dump \"$URL\" -o " + dump);
            awaitMoreInvoices();
            cluster.killTogether(cluster.nodes().stream().filter(NodeProcess::alive).toList());
            INSTANCES.forEach(this::kill);

            List<String> highest =
                    Sql.rows(
                            database,
                            "SELECT tenant, max(" + NUMBER + ")" + OF_TENANTS + " GROUP BY tenant");
            url = clusters.start(1).url();
            assertExit(
                    0,
                    "restore \"$URL\" --from "
                            + dump
                            + " --documents \"invoices=$DATABASE\" --query 'invoices="
                            + QUERY
                            + "'");
            INSTANCES.forEach(this::start);
            awaitMoreInvoices();
            running.values().forEach(application -> assertThat(application.end()).isZero());

            assertNoDuplicateAndNoJump(highest);
            assertExit(0, audit(QUERY));
            assertThatTheAuditFindsPlantedDiscrepancies();
        }
    }

    private void start(String name) {
        AtomicInteger count = new AtomicInteger();
        issued.put(name, count);
        running.put(
                name,
                new ClientProcess(
                        BusyApplication.class.getName(),
                        List.of(name, "--URL=" + url, "--DATABASE=" + database),
                        line -> count.addAndGet(line.startsWith("issued ") ? 1 : 0)));
    }

    private void kill(String name) {
        ClientProcess application = requireNonNull(running.get(name));
        application.close();
        assertThat(application.end()).isEqualTo(KILLED);
    }

    /** Waits until each instance has served every tenant again. */
    private void awaitMoreInvoices() {
        for (AtomicInteger count : issued.values()) {
            int wanted = count.get() + BusyApplication.THREADS * (BusyApplication.TENANTS + 1);
            await().atMost(Duration.ofMinutes(3)).until(() -> count.get() >= wanted);
        }
    }

    private void assertNoDuplicateAndNoJump(List<String> highestAtTheLoss) throws SQLException {
        assertThat(Sql.rows(database, "SELECT tenant, code FROM invoice")).doesNotHaveDuplicates();
        assertThat(highestAtTheLoss).hasSize(BusyApplication.TENANTS);
        assertThat(Sql.rows(database, "SELECT tenant, " + NUMBER + " - 1" + OF_TENANTS))
                .as("each tenant continues with its next number")
                .containsAll(highestAtTheLoss);

        // A transaction that was open at the loss misses its number, if a later one was committed.
        List<String> missing =
                Sql.rows(
                        database,
                        "SELECT tenant, generate_series(1, max("
                                + NUMBER
                                + "))"
                                + OF_TENANTS
                                + " GROUP BY tenant EXCEPT SELECT tenant, "
                                + NUMBER
                                + OF_TENANTS);
        assertThat(missing).hasSizeLessThanOrEqualTo(INSTANCES.size() * BusyApplication.THREADS);
        assertThat(Sql.rows(url, "SELECT sum(count) FROM nextval.numbers WHERE state <> 'settled'"))
                .containsExactly(missing.isEmpty() ? "" : "" + missing.size());
        System.out.println(
                "invoices: "
                        + Sql.rows(database, "SELECT count(*) FROM invoice")
                        + "; skipped numbers: "
                        + missing);
    }

    private void assertThatTheAuditFindsPlantedDiscrepancies() throws Exception {
        String draw =
                "SELECT nextcode('invoices', series => 'planted', on_date => '2026-05-01', key => '%s')";
        String add = QUERY + " UNION ALL SELECT '%s', 'INV/26-27/%06d', '2026-05-01', '%s'";
        Sql.execute(url, draw.formatted("cancelled"));
        Sql.execute(
                url,
                "SELECT void('invoices', key => 'cancelled', series => 'planted', reason => 'cancelled')");
        assertFinds("duplicate", add.formatted("acme", 1, "order 2"));
        assertFinds("document without an account", add.formatted("acme", 2, "forged"));
        assertFinds("void number on a document", add.formatted("planted", 1, "cancelled"));
        assertFinds("settled number without a document", QUERY + " WHERE order_id <> 'a0-7'");
        Sql.execute(url, draw.formatted("abandoned"));
        assertFinds("old open number", QUERY);
    }

    private void assertFinds(String problem, String query) throws Exception {
        assertThat(assertExit(1, audit(query)).output())
                .contains("discrepancies: 1.", "  " + problem + "  ");
    }

    private static String audit(String query) {
        return "audit \"$URL\" --sequence invoices --open-minutes 0 --documents \"$DATABASE\" --query \""
                + query
                + "\"";
    }

    private Run assertExit(int exitCode, String arguments) throws Exception {
        Run run = Run.of("bin/nextval " + arguments, Distribution.find().directory(), variables());
        assertThat(run.exitCode()).as("%s%s", run.output(), run.errors()).isEqualTo(exitCode);
        return run;
    }

    private Map<String, String> variables() {
        return Map.of("URL", url, "DATABASE", database, "JAVA_TOOL_OPTIONS", FAST_START);
    }
}
