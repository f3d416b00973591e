package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.NodeProcess;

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
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The size of the reserve, and refills that overlap or fail. */
@Tag("thorough")
@Tag("nightly")
@Timeout(300)
final class ReserveRefillFaultIT {
    /** Whether so many sessions refill, wait to refill, or draw directly during an outage. */
    private static final String TURNS =
            "SELECT count(*) = %d FROM pg_locks WHERE locktype = 'advisory' AND classid = 'pg_class'::regclass";

    @RegisterExtension final Deployments deployments = new Deployments();

    @Test
    void theReserveFollowsItsUseWithinTheLimits(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        shop.refill();
        assertThat(shop.idsLeft()).as("one block without use").isEqualTo(1000);
        assertThat(shop.text("SELECT lasts FROM id_reserve.status")).isEqualTo("null");

        shop.insert(900);
        shop.execute("UPDATE id_reserve.refills SET refilled_at = refilled_at - interval '5 min'");
        assertThat(seconds(shop, "now() - refilled_at")).isBetween(300L, 330L);
        assertThat(seconds(shop, "lasts")).as("100 ids at 3 a second").isBetween(33L, 37L);
        shop.refill();
        assertThat(seconds(shop, "lasts")).isBetween(890L, 990L);
        assertThat(seconds(shop, "now() - refilled_at")).isLessThan(30);

        shop.execute("CALL id_reserve.prefetch('order_ids', 250000)");
        shop.refill();
        assertThat(shop.idsLeft()).isEqualTo(250_000);
        assertThat(shop.insert(240_000)).isSorted().endsWith(240_901L);
        shop.refill();
        assertThat(shop.idsLeft()).as("reserveMax").isEqualTo(100_000);
        shop.refill();
        assertThat(shop.number("SELECT count(*) FROM id_reserve.blocks")).isEqualTo(2);

        deployment.onCluster("SELECT setval('order_ids', 1000000)");
        shop.refill();
        assertThat(shop.insert(1)).as("after a move").containsExactly(1_000_001L);
        deployment.onCluster("ALTER SEQUENCE order_ids MAXVALUE 2100000");
        shop.refill();
        assertThat(shop.idsLeft()).as("with a million left").isBetween(99L, 100L);
        shop.refuses("CALL id_reserve.prefetch('order_ids', 20000)", "54000", "a hundredth");
        shop.refuses("CALL id_reserve.prefetch('Order_ids', 1)", "42704", "no column takes");
    }

    private static long seconds(Database shop, String interval) throws Exception {
        return shop.number(
                "SELECT extract(epoch FROM %s)::bigint FROM id_reserve.status".formatted(interval));
    }

    @Test
    void refillsOverlapAndAreInterruptedWhileInsertsGoOn(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Server server = deployment.startServer("-c default_transaction_isolation=serializable");
        Database shop = deployment.shop(server, "shop");
        NodeProcess node = deployment.cluster().nodes().get(0);
        List<Long> ids = new ArrayList<>(shop.insert(990));
        try (Session old = shop.connect();
                Session interrupted = shop.connect()) {
            old.execute("BEGIN ISOLATION LEVEL REPEATABLE READ");
            ids.addAll(old.insert(1));
            long pid = interrupted.number("SELECT pg_backend_pid()");
            interrupted.execute("CALL id_reserve.prefetch('order_ids', 1)");
            ids.addAll(shop.insert(shop.idsLeft() - 5));

            node.pause();
            Future<?> first = inBackground(() -> refill(interrupted));
            server.awaitTrue(TURNS.formatted(1));
            List<Future<?>> others = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                others.add(inBackground(() -> refill(shop)));
            }
            server.awaitTrue(TURNS.formatted(3));
            ids.addAll(shop.insert(5));
            shop.execute("SELECT pg_cancel_backend(" + pid + ")");
            assertThatThrownBy(first::get).hasMessageContaining("canceling statement");
            node.resume();
            for (Future<?> other : others) {
                other.get();
            }
            assertThat(shop.idsLeft()).isBetween(1000L, 100_000L);
            refill(interrupted);

            // The snapshot does not see the new blocks, so these are direct draws.
            ids.addAll(old.insert(3));
            ids.addAll(interrupted.insert(shop.idsLeft() + 3));
            old.execute("COMMIT");
        }
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void aStatementTimeoutDoesNotHideAnOutage(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        NodeProcess node = deployment.cluster().nodes().get(0);
        List<Long> ids = new ArrayList<>(shop.insert(1000));
        try (Session session = shop.connect()) {
            ids.addAll(session.insert(1));
            node.pause();
            session.execute("SET statement_timeout = '1s'");
            assertThatThrownBy(() -> session.insert(1)).hasMessageContaining("statement timeout");
            session.execute("RESET statement_timeout");

            Future<?> waiting = inBackground(() -> session.insert(1));
            shop.server().awaitTrue(TURNS.formatted(1));
            shop.refuses("INSERT INTO orders DEFAULT VALUES", "NV001", "is empty");
            assertThatThrownBy(waiting::get).hasMessageContaining("no Nextval node has answered");
            node.resume();
            deployment.cluster().awaitLeaders();
            ids.addAll(session.insert(2));
        }
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void oneBrokenSequenceDoesNotStopTheRefillOfOthers(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        deployment.onCluster("CREATE SEQUENCE line_ids");
        shop.execute(
                "CREATE TABLE lines (id int); CALL id_reserve.take_over('lines', 'id', 'line_ids')");
        shop.execute("INSERT INTO lines SELECT FROM generate_series(1, 999)");
        deployment.onCluster("DROP SEQUENCE order_ids");

        shop.refuses("CALL id_reserve.refill()", "55000", "order_ids: the cluster has no");
        shop.execute("DROP TABLE orders");

        assertThat(shop.idsLeft()).isGreaterThan(1000);
        shop.refill();
    }

    @Test
    void aSecondInstallationMovesOpenSessionsToAnotherCluster(
            @TempDir Path directory, @TempDir Path otherDirectory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Deployment other = deployments.start(Version.NEWEST, otherDirectory, 1);
        other.onCluster("CREATE SEQUENCE order_ids START 1000000");
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        try (Session session = shop.connect()) {
            session.insert(1001);
            shop.refill();

            other.install(shop);

            assertThat(session.insert(shop.idsLeft() + 1)).allMatch(id -> id >= 1_000_000);
        }
    }

    @Test
    void pgCronRunsTheRefill(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.SYSTEM, directory, 1);
        Server server =
                deployment.startServer(
                        "-c shared_preload_libraries=pg_cron -c cron.use_background_workers=on");
        Database shop = deployment.shop(server, "shop");
        shop.insert(1000);
        Database postgres = server.database("postgres");
        postgres.execute("CREATE EXTENSION pg_cron");
        postgres.execute(
                "SELECT cron.schedule_in_database('ids', '* * * * *', 'CALL id_reserve.refill()', 'shop')");

        String results = "SELECT status || ' ' || return_message FROM cron.job_run_details";
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> postgres.text(results).matches("(?s)(succeeded|failed).*"));
        assertThat(postgres.text(results)).startsWith("succeeded");
        assertThat(shop.idsLeft()).isGreaterThan(1000);
    }

    private static boolean refill(Session session) throws Exception {
        session.execute("CALL id_reserve.refill()");
        return true;
    }

    private static boolean refill(Database database) throws Exception {
        database.refill();
        return true;
    }

    private static Future<?> inBackground(Callable<?> call) {
        FutureTask<?> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }
}
