package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;

import io.micrometer.core.instrument.MeterRegistry;
import io.nextval.globalids.Annotated;
import io.nextval.globalids.Wrapped;
import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import jakarta.persistence.EntityManager;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * A Spring Boot application with the default settings, on two databases and in both integrations,
 * while its cluster has no quorum. The long form has {@code -Doutage.seconds=600}.
 */
@Timeout(2400)
@Tag("nightly")
final class OutageFaultIT {
    private static final int OUTAGE_SECONDS = Integer.getInteger("outage.seconds", 10);
    private static final int REQUESTS_PER_SECOND = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String HEALTH = "/actuator/health";

    @RegisterExtension final Clusters clusters = new Clusters();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Instance> instances = new ArrayList<>();

    static class Entities {
        @Bean
        PersistenceManagedTypes managedTypes(Environment settings) {
            return PersistenceManagedTypes.of(settings.getRequiredProperty("entity"));
        }
    }

    private record Instance(ConfigurableApplicationContext context, boolean wrapped) {
        void insert() {
            run(
                    entities -> {
                        entities.persist(wrapped ? new Wrapped() : new Annotated());
                        return true;
                    });
        }

        void read() {
            Class<?> type = wrapped ? Wrapped.class : Annotated.class;
            run(entities -> entities.find(type, 1L));
        }

        private void run(Function<EntityManager, @Nullable Object> work) {
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .execute(status -> work.apply(context.getBean(EntityManager.class)));
        }
    }

    /** How many requests of each kind were served within two seconds. */
    private record Served(long inserts, long reads) {}

    @AfterEach
    void stop() {
        threads.shutdown();
        instances.forEach(instance -> instance.context().close());
    }

    @Test
    void servesEveryRequestFromTheReserveThenAllReadsAndResumes() throws Exception {
        TestCluster cluster = clusters.start(3, Clusters.DEFAULT_GROUPS);
        try (EmbeddedPostgres postgres = PostgresServer.start()) {
            List<String> databases = new ArrayList<>();
            for (String name : List.of("eu", "us")) {
                Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "CREATE DATABASE " + name);
                databases.add(postgres.getJdbcUrl("postgres", name));
            }
            // Another timeout gives each database a client and a reserve of its own, as another JVM
            // would.
            for (int i = 0; i < databases.size(); i++) {
                instances.add(start(cluster, databases.get(i), 2_000 + i, false, "update"));
                instances.add(start(cluster, databases.get(i), 2_000 + i, true, "update"));
            }
            traffic(OUTAGE_SECONDS + 10);
            MeterRegistry meters = instances.get(0).context().getBean(MeterRegistry.class);
            assertThat(meters.get("nextval.driver.reserve.seconds").gauge().value())
                    .isGreaterThan(OUTAGE_SECONDS);

            List<NodeProcess> lost = cluster.nodes().subList(0, 2);
            cluster.killTogether(lost);
            long all = (long) OUTAGE_SECONDS * REQUESTS_PER_SECOND * instances.size();
            assertThat(traffic(OUTAGE_SECONDS)).isEqualTo(new Served(all, all));
            for (Instance instance : instances) {
                Web web = new Web(instance.context());
                assertThat(web.get(HEALTH).statusCode()).isEqualTo(200);
                assertThat(web.get(HEALTH + "/nextval").body())
                        .contains("DEGRADED", "reserveSeconds");
            }

            await("the end of the reserves")
                    .atMost(Duration.ofSeconds(120 + OUTAGE_SECONDS))
                    .pollInSameThread()
                    .until(() -> traffic(2).inserts() == 0);
            assertThat(traffic(5))
                    .isEqualTo(new Served(0, 5L * REQUESTS_PER_SECOND * instances.size()));
            for (Instance instance : instances) {
                assertThat(new Web(instance.context()).get(HEALTH + "/db").statusCode())
                        .isEqualTo(200);
                assertThat(
                                instance.context()
                                        .getBean(HikariDataSource.class)
                                        .getHikariPoolMXBean()
                                        .getActiveConnections())
                        .isLessThanOrEqualTo(4);
            }
            for (boolean wrapped : List.of(false, true)) {
                long begin = System.nanoTime();
                Instance late = start(cluster, databases.get(0), 2_002, wrapped, "validate");
                instances.add(late);
                late.read();
                Duration took = Duration.ofNanos(System.nanoTime() - begin);
                System.out.println("a start without a quorum took " + took.toMillis() + " ms");
                assertThat(took).isLessThan(Duration.ofSeconds(20));
            }

            lost.forEach(cluster::restart);
            await("inserts")
                    .atMost(PATIENCE)
                    .pollInSameThread()
                    .until(
                            () ->
                                    traffic(1).inserts()
                                            == (long) REQUESTS_PER_SECOND * instances.size());
            for (String table : List.of("annotated", "wrapped")) {
                assertThat(ids(databases, table))
                        .hasSizeGreaterThan(4 * OUTAGE_SECONDS * REQUESTS_PER_SECOND)
                        .doesNotHaveDuplicates();
            }
            System.out.printf(
                    "served all %d inserts and %d reads of an outage of %d s%n",
                    all, all, OUTAGE_SECONDS);
        }
    }

    private static List<String> ids(List<String> databases, String table) throws SQLException {
        List<String> ids = new ArrayList<>();
        for (String database : databases) {
            ids.addAll(Sql.rows(database, "SELECT id FROM " + table));
        }
        return ids;
    }

    private static Instance start(
            TestCluster cluster,
            String database,
            int connectMillis,
            boolean wrapped,
            String action) {
        String wrapping =
                database.replace("jdbc:", "jdbc:nextval:")
                        + "&nextval.sequences=*&nextval.reserveSequences=*&nextval.connectTimeout="
                        + connectMillis
                        + "&nextval.cluster="
                        + cluster.url().replace("jdbc:nextval://", "");
        return new Instance(
                Application.startWeb(
                        List.of(Entities.class),
                        "entity=" + (wrapped ? Wrapped.class : Annotated.class).getName(),
                        "spring.jpa.hibernate.ddl-auto=" + action,
                        "spring.datasource.url=" + (wrapped ? wrapping : database),
                        "spring.jpa.properties.nextval.url="
                                + (wrapped
                                        ? ""
                                        : cluster.url()
                                                + "?reserveSequences=*&connectTimeout="
                                                + connectMillis)),
                wrapped);
    }

    /** Sends each instance inserts and reads at a fixed rate, each on a thread of its own. */
    private Served traffic(int seconds) {
        List<CompletableFuture<Boolean>> inserts = new ArrayList<>();
        List<CompletableFuture<Boolean>> reads = new ArrayList<>();
        long begin = System.nanoTime();
        for (int tick = 0; tick < seconds * REQUESTS_PER_SECOND; tick++) {
            LockSupport.parkNanos(
                    begin
                            + TimeUnit.SECONDS.toNanos(tick) / REQUESTS_PER_SECOND
                            - System.nanoTime());
            for (Instance instance : instances) {
                inserts.add(request(instance::insert));
                reads.add(request(instance::read));
            }
        }
        return new Served(
                inserts.stream().filter(CompletableFuture::join).count(),
                reads.stream().filter(CompletableFuture::join).count());
    }

    private CompletableFuture<Boolean> request(Runnable work) {
        return CompletableFuture.runAsync(work, threads)
                .orTimeout(2, TimeUnit.SECONDS)
                .handle((done, error) -> error == null);
    }
}
