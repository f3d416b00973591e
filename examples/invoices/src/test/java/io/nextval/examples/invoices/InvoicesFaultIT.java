package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.examples.harness.Readme;
import io.nextval.examples.harness.Run;
import io.nextval.examples.invoices.BusyApplication.Step;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Runs the example as its README says, and then a drill: two instances on two databases under
 * faults, the loss of the cluster, and one restore. The long form has {@code -Ddrill.rounds=3
 * -Ddrill.outageSeconds=120}.
 */
@Timeout(400)
@Tag("nightly")
final class InvoicesFaultIT {
    private static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
    private static final int KILLED = 137;
    private static final int ROUNDS = Integer.getInteger("drill.rounds", 1);
    private static final Duration OUTAGE =
            Duration.ofSeconds(Integer.getInteger("drill.outageSeconds", 2));
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String QUERY =
            "SELECT tenant AS series, code, issued_on AS on_date FROM invoice";
    private static final String OF_TENANTS = " FROM invoice WHERE tenant LIKE 'tenant %'";
    private static final String NUMBER = "substr(code, 11)::int";

    @RegisterExtension final Clusters clusters = new Clusters();

    private final List<Instance> started = new ArrayList<>();
    private String url = "";
    private String database = "";

    @AfterEach
    void killApplications() {
        started.forEach(instance -> instance.process.close());
    }

    @Test
    void noNumberIsMissingAfterTheDeathOfTheLeaderAndOfAClerk(@TempDir Path directory)
            throws Exception {
        TestCluster cluster = clusters.start(3, Clusters.SIZED_GROUPS);
        url = cluster.url();
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start()) {
            database = postgres.getJdbcUrl("postgres", "postgres");
            Readme readme = Readme.ofThisModule();
            readme.assertShows(
                    readme.run(variables()),
                    "States as of .*",
                    "Cluster: .*",
                    "jdbc:postgresql:\\S*");

            String second = postgres.getJdbcUrl("postgres", "second");
            Sql.execute(database, "CREATE DATABASE second");
            Sql.execute(
                    second,
                    "CREATE TABLE invoice (id uuid PRIMARY KEY, order_id text, tenant text, issued_on date, code text)");
            drill(cluster, second);
            restoreAfterTheLoss(cluster, directory.resolve("backup.sql"));
            assertExit(0, audit(QUERY));
            assertThatTheAuditFindsPlantedDiscrepancies();
        }
    }

    private void drill(TestCluster cluster, String second) throws SQLException {
        Instance survivor = start(List.of(), database, second);
        for (int round = 0; round < ROUNDS; round++) {
            for (List<Step> steps :
                    List.of(
                            List.of(Step.COMMITTED, Step.DRAWN),
                            List.of(Step.STORED, Step.DRAWN))) {
                Instance victim = start(steps, database, second);
                await(steps.toString())
                        .atMost(LIMIT)
                        .until(() -> victim.lines("stopped").size() == steps.size());
                victim.kill();
            }
        }
        List<Instance> both = List.of(survivor, start(List.of(), database, second));
        awaitMore("numbered", 10, both);
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("invoices"));
        assertThat(leader.kill()).isEqualTo(KILLED);
        awaitMore("numbered", 10, both);

        List<NodeProcess> others = cluster.nodes().stream().filter(NodeProcess::alive).toList();
        others.forEach(NodeProcess::pause);
        for (long begin = System.nanoTime(); System.nanoTime() - begin < OUTAGE.toNanos(); ) {
            awaitMore("waiting", 10, both);
        }
        others.forEach(NodeProcess::resume);
        awaitMore("numbered", 10, both);
        both.forEach(Instance::end);

        Sql.execute(
                database,
                Sql.rows(
                                second,
                                "SELECT format('INSERT INTO invoice SELECT * FROM json_populate_recordset(NULL::invoice, %L)', json_agg(invoice)) FROM invoice")
                        .get(0));
        String fromOneToN =
                "min(%1$s) = 1 AND max(%1$s) = count(*) AND count(DISTINCT %1$s) = count(*)"
                        .formatted(NUMBER);
        assertThat(Sql.rows(database, "SELECT " + fromOneToN + OF_TENANTS + " GROUP BY tenant"))
                .hasSize(BusyApplication.TENANTS)
                .containsOnly("t");
        assertThat(Sql.rows(url, "SELECT state, count(*) FROM nextval.numbers GROUP BY state"))
                .isEqualTo(Sql.rows(database, "SELECT 'settled', count(*) FROM invoice"));
        Set<String> stored =
                Set.copyOf(Sql.rows(database, "SELECT 'numbered ' || order_id, code FROM invoice"));
        assertThat(stored).noneMatch(row -> row.contains("abandoned"));
        for (Instance each : started) {
            // A stopped step keeps the only connection.
            assertThat(each.lines.stream().takeWhile(line -> !line.equals("stopped")))
                    .noneMatch(line -> line.startsWith("failed"));
            assertThat(each.lines("numbered")).allMatch(stored::contains);
        }
        System.out.printf(
                "drill: %d invoices, %d kills, %d commits did not wait for their numbers%n",
                stored.size(),
                started.size() - both.size(),
                started.stream().mapToInt(each -> each.lines("waiting").size()).sum());
    }

    private void restoreAfterTheLoss(TestCluster cluster, Path dump) throws Exception {
        Instance before = start(List.of(), database);
        awaitMore("numbered", 1, List.of(before));
        assertExit(0, "dump \"$URL\" -o " + dump);
        awaitMore("numbered", BusyApplication.TENANTS, List.of(before));
        cluster.killTogether(cluster.nodes().stream().filter(NodeProcess::alive).toList());
        awaitMore("waiting", 5, List.of(before));
        before.kill();
        List<String> highest =
                Sql.rows(
                        database,
                        "SELECT tenant, max(" + NUMBER + ")" + OF_TENANTS + " GROUP BY tenant");

        url = clusters.start(1).url();
        assertExit(
                0,
                "restore \"$URL\" --dump "
                        + dump
                        + " --table invoices=invoice --database \"$DATABASE\" --key-column id"
                        + " --number-column code --series-column tenant --date-column issued_on");
        Instance after = start(List.of(), database);
        awaitMore("numbered", BusyApplication.TENANTS, List.of(after));
        after.end();
        assertNoDuplicateAndNoJump(highest);
    }

    private record Instance(ClientProcess process, Queue<String> lines) {
        List<String> lines(String kind) {
            return lines.stream().filter(line -> line.startsWith(kind)).toList();
        }

        void kill() {
            process.close();
            assertThat(process.end()).isEqualTo(KILLED);
        }

        void end() {
            assertThat(process.end()).isZero();
        }
    }

    private Instance start(List<Step> stops, String... databases) {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        Instance instance =
                new Instance(
                        new ClientProcess(
                                BusyApplication.class.getName(),
                                Stream.concat(
                                                Stream.of(stops.toString(), url),
                                                Stream.of(databases))
                                        .toList(),
                                lines::add),
                        lines);
        started.add(instance);
        return instance;
    }

    private static void awaitMore(String kind, int count, List<Instance> instances) {
        for (Instance each : instances) {
            int wanted = each.lines(kind).size() + count;
            await(kind).atMost(LIMIT).until(() -> each.lines(kind).size() >= wanted);
        }
    }

    private void assertNoDuplicateAndNoJump(List<String> highestAtTheLoss) throws SQLException {
        assertThat(Sql.rows(database, "SELECT tenant, code FROM invoice")).doesNotHaveDuplicates();
        assertThat(highestAtTheLoss).hasSize(BusyApplication.TENANTS);
        assertThat(Sql.rows(database, "SELECT tenant, " + NUMBER + " - 1" + OF_TENANTS))
                .as("each tenant continues with its next number")
                .containsAll(highestAtTheLoss);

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
        assertThat(missing).isEmpty();
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT code, state FROM nextval.numbers WHERE state <> 'settled'"))
                .isEmpty();
    }

    private void assertThatTheAuditFindsPlantedDiscrepancies() throws Exception {
        String draw =
                "SELECT nextcode('invoices', series => 'planted', on_date => '2026-05-01', key => '%s')";
        String add = QUERY + " UNION ALL SELECT '%s', 'INV/26-27/%06d', '2026-05-01'";
        Sql.execute(url, draw.formatted("cancelled"));
        Sql.execute(
                url,
                "SELECT void('invoices', key => 'cancelled', series => 'planted', reason => 'cancelled')");
        assertFinds("duplicate", add.formatted("acme", 1));
        assertFinds("document without an account", add.formatted("acme", 2));
        assertFinds("void number on a document", add.formatted("planted", 1));
        assertFinds("settled number without a document", QUERY + " WHERE order_id <> 'order 2'");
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
