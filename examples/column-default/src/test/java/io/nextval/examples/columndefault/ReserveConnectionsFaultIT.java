package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.examples.harness.Run;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.PortForwarder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** The database's logins to the nodes, and further runs of the SQL file. */
@Tag("thorough")
@Tag("nightly")
@Timeout(300)
final class ReserveConnectionsFaultIT {
    @RegisterExtension final Deployments deployments = new Deployments();
    private final ExecutorService pool = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        pool.shutdownNow();
    }

    @Test
    void aSecondRunWarnsOfAFrozenNodeAndDoesNotBlockInserts(@TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 3);
        Server server = deployment.startServer("");
        Database shop = deployment.shop(server, "shop");
        NodeProcess frozen = deployment.cluster().nodes().get(0);
        int group = deployment.cluster().groupOf("order_ids");
        frozen.pause();
        deployment.cluster().awaitOtherLeader(group, frozen);
        deployment.awaitDraw(1, server);
        deployment.awaitDraw(2, server);
        shop.execute("SELECT setval('id_reserve.preferred_node', 1)");

        Future<Run> run = pool.submit(() -> server.attempt(deployment.installation(shop, "")));
        List<Long> ids = new ArrayList<>();
        try (Session session = shop.connect()) {
            session.execute("SET lock_timeout = '3s'");
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> ids.addAll(session.insert(1)) && run.isDone());
        } finally {
            frozen.resume();
        }

        assertThat(run.get().exitCode()).as(run.get().errors()).isZero();
        assertThat(run.get().errors()).contains("node 1 in the list of hosts does not answer");
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void aPoolLogsInToADistantNodeInParallel(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        try (PortForwarder distant = new PortForwarder(() -> slowToStart(deployment.port(0)))) {
            shop.server().run(deployment.installation(shop, "-v ports=" + distant.port()));
            List<Long> ids = new ArrayList<>(shop.insert(shop.idsLeft()));

            Callable<List<Long>> insert = () -> shop.insert(1);
            for (Future<List<Long>> each : pool.invokeAll(Collections.nCopies(20, insert))) {
                ids.addAll(each.get());
            }

            assertThat(ids).doesNotHaveDuplicates();
        }
    }

    /** Returns a connection whose first message takes half a second. */
    private static Socket slowToStart(int port) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port) {
            @Override
            public OutputStream getOutputStream() throws IOException {
                LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
                return super.getOutputStream();
            }
        };
    }

    @Test
    void everySuperuserMayRefillAndRunTheFile(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        shop.execute("CREATE ROLE alice SUPERUSER LOGIN");

        shop.as("alice").refill();
        deployment.install(shop.as("alice"));
        shop.refill();

        assertThat(shop.insert(shop.idsLeft() + 1)).doesNotHaveDuplicates();
        assertThat(shop.text("SELECT usename FROM pg_user_mappings")).isEqualTo("postgres");
    }

    @Test
    void withoutALocalConnectionALoginWarnsAndGoesOn(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Server server = deployment.startServer("");
        Database shop = deployment.shop(server, "shop");
        shop.execute("CREATE ROLE alice SUPERUSER LOGIN");
        Database alice = shop.as("alice");
        alice.execute("ALTER ROLE postgres NOLOGIN");

        deployment.install(alice);
        Run run = server.attempt("psql -X -U alice -c 'CALL id_reserve.refill()' shop");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.errors())
                .contains(
                        "role postgres cannot open a local connection", "not permitted to log in");
        assertThat(alice.insert(alice.idsLeft() + 1)).doesNotHaveDuplicates();
    }

    @Test
    void aWrongPasswordLeavesTheFormerSettingsOrCountsAsAnOutage(@TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Server server = deployment.startServer("");
        Database shop = deployment.shop(server, "shop");
        deployment.onCluster(
                "CREATE USER idle PASSWORD 'a-long-secret'",
                "CREATE USER shard PASSWORD 'a-long-secret'",
                "GRANT USAGE ON SEQUENCE order_ids TO shard");
        deployment.requirePasswords();
        String right = deployment.installation(shop, "-v user=shard -v password=a-long-secret");
        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> server.run(right));

        Run wrong = server.attempt(deployment.installation(shop, "-v user=shard"));

        assertThat(wrong.exitCode()).isNotZero();
        assertThat(wrong.errors())
                .contains("password authentication failed")
                .doesNotContain("no Nextval node has answered");
        assertThat(shop.insert(shop.idsLeft() + 1)).doesNotHaveDuplicates();

        shop.execute(
                "ALTER USER MAPPING FOR postgres SERVER id_reserve_1 OPTIONS (SET password 'x')");
        shop.refuses(
                "INSERT INTO orders DEFAULT VALUES", "28P01", "password authentication failed");
        shop.refuses("CALL id_reserve.refill()", "28P01", "password authentication failed");
        try (Session waiting = shop.connect()) {
            waiting.execute(
                    "SELECT pg_advisory_lock('pg_class'::regclass::int, 'id_reserve.outage'::regclass::int)");
            shop.refuses("INSERT INTO orders DEFAULT VALUES", "NV001", "refuses the credentials");
        }

        server.run(right);
        Run idle =
                server.attempt(
                        deployment.installation(shop, "-v user=idle -v password=a-long-secret"));

        assertThat(idle.exitCode()).isNotZero();
        assertThat(idle.errors()).contains("order_ids");
        assertThat(shop.idsLeft()).as("after a run without USAGE").isGreaterThanOrEqualTo(1000);
        shop.refill();
    }

    @Test
    void aSecondRunWithoutAQuorumKeepsTheReserve(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 3);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        // Without a quorum, a node accepts only the users that it knows.
        deployment.onCluster(
                "CREATE USER shard PASSWORD 'a-long-secret'",
                "GRANT USAGE ON SEQUENCE order_ids TO shard");
        String installation = deployment.installation(shop, "-v user=shard");
        shop.server().run(installation);
        deployment.cluster().killTogether(deployment.cluster().nodes().subList(1, 3));

        Run run = shop.server().attempt(installation);

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.errors()).contains("no Nextval node has issued a value");
        assertThat(shop.insert(1000)).doesNotHaveDuplicates();
    }

    @Test
    void aSecondRunLocksNoTableOfTheApplicationWhileItDraws(@TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 3);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        deployment.onCluster(
                "CREATE USER shard PASSWORD 'a-long-secret'",
                "GRANT USAGE ON SEQUENCE order_ids TO shard");
        String installation = deployment.installation(shop, "-v user=shard");
        shop.server().run(installation);
        deployment.cluster().killTogether(deployment.cluster().nodes().subList(1, 3));

        Future<Run> run = pool.submit(() -> shop.server().attempt(installation));

        try (Session session = shop.connect()) {
            String drawing =
                    "SELECT count(*) FROM pg_stat_activity"
                            + " WHERE wait_event = 'PgSleep' AND query LIKE 'DO %'";
            session.execute("SET lock_timeout = '100ms'");
            await().atMost(Duration.ofSeconds(60)).until(() -> session.number(drawing) == 1);
            session.execute("ALTER TABLE orders ADD note text");
        }
        assertThat(run.get().errors()).contains("no Nextval node has issued a value");
    }

    @Test
    void aSecondRunRefusesAClusterThatWouldRepeatIds(
            @TempDir Path directory, @TempDir Path otherDirectory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Deployment other = deployments.start(Version.NEWEST, otherDirectory, 1);
        other.onCluster("CREATE SEQUENCE order_ids");
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        List<Long> ids = new ArrayList<>(shop.insert(500));

        Run run = shop.server().attempt(other.installation(shop, ""));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.errors()).contains("column public.orders.id has the id 501");
        assertThat(shop.idsLeft()).isEqualTo(500);
        ids.addAll(shop.insert(501));
        assertThat(ids).doesNotHaveDuplicates();

        // The application can still insert the ids in reserve while the run commits.
        shop.refill();
        other.onCluster("SELECT setval('order_ids', " + Collections.max(ids) + ")");
        assertThat(shop.server().attempt(other.installation(shop, "")).errors())
                .contains("the reserve of column public.orders.id has the id");

        // The move must not depend on the former cluster.
        other.onCluster("SELECT setval('order_ids', 500000)");
        deployment.cluster().nodes().get(0).pause();
        other.install(shop);
        deployment.cluster().nodes().get(0).resume();
        assertThat(shop.insert(1)).allMatch(id -> id > 500_000);
    }

    @Test
    void aSecondRunDoesNotDeadlockWithADirectDraw(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        shop.insert(shop.idsLeft());
        try (Session session = shop.connect()) {
            // An INSERT takes this lock first.
            session.execute("BEGIN; SELECT FROM id_reserve.usable_blocks");
            session.execute("SET lock_timeout = '100ms'; SET statement_timeout = '60s'");
            Future<Run> run =
                    pool.submit(() -> shop.server().attempt(deployment.installation(shop, "")));

            session.execute(
                    """
                    DO $$ BEGIN
                      WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted) LOOP
                        PERFORM pg_sleep(0.01);
                      END LOOP;
                      INSERT INTO orders DEFAULT VALUES;
                    END $$;
                    COMMIT""");

            assertThat(run.get().errors()).doesNotContain("deadlock");
        }
    }

    @Test
    void aLoginNeedsAFreeConnectionForItsTrial(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer("-c max_connections=8"), "shop");
        shop.insert(shop.idsLeft());
        List<Session> others = new ArrayList<>();
        try (Session session = shop.connect()) {
            String sessions =
                    "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'";
            await().until(() -> session.number(sessions) == 1);
            try {
                while (others.size() < 7) {
                    others.add(shop.connect());
                }
                assertThatThrownBy(() -> session.insert(1))
                        .hasMessageContaining("too many clients")
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                e -> assertThat(e.getSQLState()).isEqualTo("NV001"));
            } finally {
                for (Session other : others) {
                    other.close();
                }
            }

            assertThat(session.insert(1)).hasSize(1);
        }
    }
}
