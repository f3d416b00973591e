package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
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

        Run run = server.attempt(deployment.installation(alice, ""));

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.errors()).contains("role postgres cannot open a local connection");
        assertThat(alice.insert(alice.idsLeft() + 1)).doesNotHaveDuplicates();
    }

    @Test
    void aWrongPasswordIsNoOutageAndLeavesTheFormerSettings(@TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Server server = deployment.startServer("");
        Database shop = deployment.shop(server, "shop");
        deployment.onCluster(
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
        assertThat(shop.number("SELECT last_value FROM id_reserve.outage")).isZero();
    }
}
