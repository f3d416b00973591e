package io.nextval.integrations.disaster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Reserves;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Takes the commands for each disaster from the manual, and checks that no number comes twice.
 *
 * <p>The invoices are in a table that {@code nextval attach} has set up, and the oldest are
 * summarized. Hibernate draws ids from two sequences for two databases. Most numbers are issued in
 * a burst after the last backup.
 */
@Timeout(900)
@Tag("nightly")
final class DisasterDrillFaultIT {
    private static final String RESTORE = "incidents/restore.md";
    private static final String RECOVER = "incidents/lost-quorum.md";
    private static final String NO_ACTION = "Verdict: no action is needed.";
    private static final int BURST_IDS = 1_510;
    private static final int BURST_INVOICES = 300;
    private static final int LATER = 60;
    private static final long MARGIN = 10_000_000;

    /** Two applications that each use two blocks of 50, after at most one block that is skipped. */
    private static final int ADVANCE_MAX = 300;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final List<Process> numbering = new ArrayList<>();
    private Shops shops;
    private Operator operator;
    private String url = "";

    @BeforeEach
    void createDatabases(@TempDir Path directory) throws Exception {
        shops = new Shops();
        operator = new Operator(directory);
        String idFile = Operator.page("reference/id-file.md").split("```(properties)?", -1)[1];
        operator.write("shop.ids", idFile.replace("db.example.com", shops.address()));
        operator.write("shop.password", "unchecked\n");
    }

    @AfterEach
    void stopAll() throws Exception {
        stopNumbering();
        shops.close();
    }

    @Test
    void aLostClusterTakesThreeCommandsAndLeavesNoGap() throws Exception {
        TestCluster lost = goLive(1);
        burst();
        disaster(lost);

        use(clusters.start(1).url());
        List<String> commands = Operator.commands(RESTORE, "Restore");
        assertThat(commands).hasSize(3);
        assertNoActionIsNeeded(operator.run(commands.get(0)));
        resumeWithoutAGap(commands.get(1), commands.get(2));
    }

    @Test
    void aLostQuorumTakesThreeCommandsAndLeavesNoGap() throws Exception {
        TestCluster lost = goLive(3);
        // The survivor misses the whole burst.
        stopNumbering();
        lost.node("n1").terminate();
        lost.awaitLeaders();
        startNumbering();
        burst();
        disaster(lost);

        NodeAddress survivor = lost.node("n1").address();
        List<String> commands = new ArrayList<>(Operator.commands(RECOVER, "One node survived"));
        commands.addAll(Operator.commands(RECOVER, "Resume service"));
        assertThat(commands).hasSize(3);
        assertNoActionIsNeeded(
                operator.run(
                        commands.get(0).replace("/var/lib/nextval", survivor.data().toString())
                                + " --yes"));
        lost.awaitAnswering(clusters.launch(survivor, survivor.arguments()));
        use("jdbc:nextval://" + survivor.client() + "/public");
        resumeWithoutAGap(commands.get(1), commands.get(2));
    }

    /** The databases' backup is newer than the dump, so nothing shows that rows are missing. */
    @Test
    void aLostClusterWithRestoredDatabasesRepeatsNoNumber() throws Exception {
        TestCluster lost = goLive(1);
        work(LATER, LATER);
        stopNumbering();
        shops.backUp();
        startNumbering();
        burst();
        disaster(lost);
        shops.restoreBackup();
        int sent = shops.invoices.size();

        use(clusters.start(1).url());
        List<String> first = Operator.commands(RESTORE, "If the database has lost rows");
        List<String> ordinary = Operator.commands(RESTORE, "Restore");
        assertThat(first).hasSize(1);
        assertThat(operator.run(first.get(0)))
                .contains(
                        "estimated: public.invoices",
                        "estimated: public.orders_seq",
                        "estimated: public.customers_seq")
                .doesNotContain("proven:");
        resume(ordinary.get(1), ordinary.get(2));
        assertThat(shops.invoices).hasSize(sent + LATER);
    }

    /** As the manual allows, one application keeps running, and uses up its reserve. */
    @Test
    void theMarginCoversTheReserveOfAnApplicationThatWasNotStopped() throws Exception {
        TestCluster lost = goLive(1);
        try (Shops.Application running = shops.start(url)) {
            running.store(BURST_IDS);
            String position = "SELECT last_value FROM orders_seq";
            Callable<Long> use =
                    () -> {
                        running.store(10);
                        return shops.orderIds.last();
                    };
            Callable<Long> lastValue = () -> Long.valueOf(Sql.rows(url, position).get(0));
            until("a reserve", Reserves.hold(1_000, use, lastValue));
            disaster(lost);
            running.store(LATER);

            use(clusters.start(1).url());
            operator.run(Operator.commands(RESTORE, "Restore").get(0));
            shops.storeIds(url, BURST_IDS);
            running.store(1_000 - LATER);
        }
    }

    /** Ends with the last backup. */
    private TestCluster goLive(int nodes) throws Exception {
        TestCluster cluster = clusters.start(nodes, Clusters.DEFAULT_GROUPS);
        use(cluster.url());
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            url,
                            "CREATE SEQUENCE invoices PER YEAR FORMAT 'INV-{YYYY}-{N:4}' WITH ACCOUNTS PROTECTED SUMMARIZE AFTER '400 days'");
                    return true;
                });
        Sql.execute(url, "CREATE SEQUENCE orders_seq INCREMENT 50");
        Sql.execute(url, "CREATE SEQUENCE customers_seq INCREMENT 50");
        operator.run(
                "nextval attach --database '%s' --table invoices=invoice --number-column code --date-column issued_on --when 'finalized_at IS NOT NULL' --apply --write-table-file invoice.table"
                        .formatted(shops.url("shop")));
        startNumbering();
        work(LATER, LATER);
        awaitNo("open");
        Sql.execute(url, "ALTER SEQUENCE invoices KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        awaitNo("settled");
        Sql.execute(url, "ALTER SEQUENCE invoices KEEP KEYS '30 days' SUMMARIZE AFTER '400 days'");
        work(0, LATER);
        operator.run(Operator.commands("operate/backup.md", "Take a backup").get(0));
        return cluster;
    }

    private void use(String cluster) {
        url = cluster;
        operator.use(cluster);
    }

    private void burst() throws Exception {
        work(BURST_IDS, BURST_INVOICES);
    }

    private void work(int ids, int invoices) throws Exception {
        shops.commitInvoices(invoices);
        if (ids > 0) {
            shops.storeIds(url, ids);
        }
        until("the invoices' numbers", shops::allAreNumbered);
        shops.sendInvoices();
    }

    /** The application commits some more invoices before it is stopped. */
    private void disaster(TestCluster cluster) throws Exception {
        cluster.close();
        shops.commitInvoices(5);
        stopNumbering();
    }

    private static void assertNoActionIsNeeded(String output) {
        assertThat(output)
                .contains(
                        NO_ACTION,
                        "proven: public.invoices",
                        "estimated: public.orders_seq skips 200,000 values after its stored ids",
                        "estimated: public.customers_seq skips")
                .doesNotContain("estimated: public.invoices");
    }

    private void resumeWithoutAGap(String backup, String audit) throws Exception {
        long lastOrder = shops.orderIds.last();
        long lastCustomer = shops.customerIds.last();
        int sent = shops.invoices.size();

        resume(backup, audit);

        assertThat(shops.invoiceNumbers())
                .isEqualTo(IntStream.rangeClosed(1, sent + 5 + LATER).boxed().toList());
        assertThat(shops.orderIds.last())
                .isBetween(lastOrder + MARGIN, lastOrder + MARGIN + ADVANCE_MAX);
        assertThat(shops.customerIds.last())
                .isBetween(lastCustomer + MARGIN, lastCustomer + MARGIN + ADVANCE_MAX);
    }

    private void resume(String backup, String audit) throws Exception {
        operator.run(backup);
        startNumbering();
        work(LATER, LATER);
        operator.run(audit);
        assertThat(inState("summarized")).isNotEmpty();
    }

    private void startNumbering() throws Exception {
        numbering.add(operator.start("nextval number --table-file invoice.table"));
    }

    private void stopNumbering() throws InterruptedException {
        for (Process copy : numbering) {
            copy.destroyForcibly().waitFor();
        }
        numbering.clear();
    }

    private List<String> inState(String state) throws Exception {
        return Sql.rows(url, "SELECT number FROM nextval.numbers WHERE state = '" + state + "'");
    }

    private void awaitNo(String state) {
        until("no " + state + " number", () -> inState(state).isEmpty());
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofSeconds(Timeouts.seconds(120)))
                .pollInterval(Duration.ofMillis(250))
                .until(condition);
    }
}
