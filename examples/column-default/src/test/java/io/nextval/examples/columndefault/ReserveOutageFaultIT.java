package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.examples.columndefault.ShopService.Answer;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Inserts while nodes fail. {@code -Doutage.seconds} sets the time without a quorum. */
@Tag("thorough")
@Tag("nightly")
@Timeout(1200)
final class ReserveOutageFaultIT {
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage.seconds", 15));

    @RegisterExtension final Deployments deployments = new Deployments();

    @Test
    void aNodeServiceOnTwoShardsOutlastsAnOutageAndThenKeepsReading(@TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 3);
        TestCluster cluster = deployment.cluster();
        deployment.onCluster("CREATE SEQUENCE orders_id_seq START 100002");
        Database eu = cappedShard(deployment, 1);
        Database us = cappedShard(deployment, 50_000);
        ScheduledExecutorService cron = Executors.newScheduledThreadPool(2);
        try (ShopService first = new ShopService(eu.as("app"));
                ShopService second = new ShopService(us.as("app"))) {
            for (Database shard : List.of(eu, us)) {
                deployment.install(shard);
                shard.execute("CALL id_reserve.take_over('orders', 'id', 'orders_id_seq')");
                var unused = cron.scheduleAtFixedRate(() -> refill(shard), 1, 1, TimeUnit.MINUTES);
            }
            long needed = (OUTAGE.toSeconds() + 30) * ShopService.WRITES_PER_SECOND;
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> eu.idsLeft() > needed && us.idsLeft() > needed);

            List<NodeProcess> lost = cluster.nodes().subList(1, 3);
            cluster.killTogether(lost);
            List<Answer> during = new ArrayList<>(first.answers(first.sent(), OUTAGE));
            assertThat(first.answers(0, first.sent())).filteredOn(each -> !each.served()).isEmpty();
            assertThat(second.answers(0, second.sent()))
                    .filteredOn(each -> !each.served())
                    .isEmpty();
            System.out.printf(
                    "%s without a quorum: each shard served %d requests, the slowest in %s%n",
                    OUTAGE,
                    during.size(),
                    during.stream().map(Answer::took).max(Duration::compareTo).orElseThrow());

            keepsReadingWithoutAReserve(eu, first);

            lost.forEach(cluster::restart);
            cluster.awaitLeaders();
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () ->
                                    first.answers(first.sent(), Duration.ofSeconds(1)).stream()
                                            .allMatch(Answer::served));
        } finally {
            cron.shutdownNow();
        }
        String ids = eu.text("SELECT id FROM orders") + "\n" + us.text("SELECT id FROM orders");
        assertThat(ids.lines().toList()).hasSizeGreaterThan(1000).doesNotHaveDuplicates();
    }

    private static void keepsReadingWithoutAReserve(Database shard, ShopService service)
            throws SQLException {
        int onset = service.sent();
        shard.insert(shard.idsLeft() - 5 * ShopService.WRITES_PER_SECOND);
        await().atMost(Duration.ofSeconds(30)).until(() -> shard.idsLeft() == 0);
        service.answers(service.sent(), Duration.ofSeconds(1));
        int known = service.sent();
        List<Answer> later = service.answers(known, Duration.ofSeconds(10));

        assertThat(service.answers(onset, known))
                .filteredOn(answer -> !answer.write())
                .allMatch(answer -> answer.served() && answer.took().toSeconds() < 8);
        assertThat(later)
                .filteredOn(answer -> !answer.write())
                .allMatch(answer -> answer.served() && answer.took().toSeconds() < 2);
        assertThat(later)
                .filteredOn(Answer::write)
                .allMatch(answer -> answer.body().equals("NV001"));
    }

    /** The newest version's dblink has no timeout for a login. */
    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    void directDrawsAndRefillsPassAFrozenFirstNode(Version version, @TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(version, directory, 3);
        TestCluster cluster = deployment.cluster();
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        List<Long> ids = new ArrayList<>(shop.insert(shop.idsLeft()));
        ExecutorService pool = Executors.newCachedThreadPool();
        try (Session session = shop.connect()) {
            ids.addAll(session.insert(1));
            NodeProcess frozen = cluster.nodes().get(0);
            int group = cluster.groupOf("order_ids");
            frozen.pause();
            cluster.awaitOtherLeader(group, frozen);
            deployment.awaitDraw(1, shop.server());
            deployment.awaitDraw(2, shop.server());
            String preferTheFrozenNode = "SELECT setval('id_reserve.preferred_node', 1)";

            shop.execute(preferTheFrozenNode);
            ids.addAll(session.insert(2));
            shop.execute(preferTheFrozenNode);
            Callable<List<Long>> insert = () -> shop.insert(2);
            for (Future<List<Long>> each : pool.invokeAll(List.of(insert, insert, insert))) {
                ids.addAll(each.get());
            }

            shop.execute(preferTheFrozenNode);
            // The only session that waits during an outage has no other one to free it.
            shop.execute("SELECT setval('id_reserve.outage', 1)");
            ids.addAll(pool.submit(insert).get(60, TimeUnit.SECONDS));

            // pg_cron starts no refill while the previous one runs.
            shop.execute(preferTheFrozenNode);
            pool.submit(() -> refill(shop)).get(60, TimeUnit.SECONDS);
            frozen.resume();
            ids.addAll(session.insert(2));
        } finally {
            pool.shutdownNow();
        }
        assertThat(shop.idsLeft()).isGreaterThan(900);
        assertThat(ids).doesNotHaveDuplicates();
    }

    private static Database cappedShard(Deployment deployment, int start) throws Exception {
        Database shard = deployment.startServer("").database("postgres");
        shard.execute(
                """
                CREATE TABLE orders (id bigserial PRIMARY KEY, item text);
                ALTER SEQUENCE orders_id_seq RESTART %d MAXVALUE 100000;
                CREATE ROLE app LOGIN;
                GRANT SELECT, INSERT ON orders TO app;
                GRANT USAGE ON orders_id_seq TO app"""
                        .formatted(start));
        return shard;
    }

    private static void refill(Database shard) {
        try {
            shard.refill();
        } catch (SQLException e) {
            System.out.println("The refill failed with " + e.getSQLState());
        }
    }
}
