package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.nextval.postgres.PostgresServer;
import io.nextval.purchases.Bill;
import io.nextval.purchases.Receipt;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import jakarta.persistence.EntityManager;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Transactions, metrics and health of an application that has only {@code nextval.url}. */
@Timeout(240)
@Tag("every-version")
@Tag("nightly")
final class ClusterOfJpaFaultIT {
    private static final String HEALTH = "/actuator/health";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void followsTransactionsAndReportsTheCluster() throws Exception {
        TestCluster cluster = clusters.start(1);
        try (EmbeddedPostgres postgres = PostgresServer.start();
                ConfigurableApplicationContext context =
                        Application.startWeb(
                                List.of(JpaIT.WithPurchases.class),
                                "spring.datasource.url="
                                        + postgres.getJdbcUrl("postgres", "postgres"),
                                "spring.jpa.hibernate.ddl-auto=update",
                                "spring.jpa.properties.nextval.url="
                                        + cluster.url()
                                        + "?retryTimeout=10000")) {
            EntityManager entities = context.getBean(EntityManager.class);
            TransactionTemplate transaction =
                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            transaction.executeWithoutResult(
                    outer -> {
                        entities.persist(new Bill());
                        transaction.executeWithoutResult(inner -> entities.persist(new Bill()));
                        outer.setRollbackOnly();
                    });
            assertThat(
                            Sql.rows(
                                    cluster.url(),
                                    "SELECT number, state FROM nextval.numbers ORDER BY number"))
                    .containsExactly("1|void", "2|settled");

            MeterRegistry meters = context.getBean(MeterRegistry.class);
            assertThat(meters.get("nextval.driver.calls").tag("kind", "draw").timer().count())
                    .isEqualTo(2);
            assertThat(
                            meters.get("nextval.driver.calls")
                                    .tag("kind", "draw")
                                    .timer()
                                    .totalTime(TimeUnit.SECONDS))
                    .isBetween(1e-6, 240.0);
            assertThat(Sql.failure(cluster.url(), "SELECT setval('bills', 0)").getSQLState())
                    .isEqualTo("22003");
            assertThat(
                            meters.get("nextval.driver.errors")
                                    .tag("sqlstate", "22003")
                                    .counter()
                                    .count())
                    .isEqualTo(1);

            transaction.executeWithoutResult(
                    status -> {
                        entities.persist(new Bill());
                        entities.flush();
                        assertThatThrownBy(
                                        () ->
                                                context.getBean(JdbcClient.class)
                                                        .sql("INSERT INTO bill VALUES (2)")
                                                        .update())
                                .hasMessageContaining("duplicate key");
                    });
            assertThat(
                            Sql.rows(
                                    cluster.url(),
                                    "SELECT state FROM nextval.numbers WHERE number = 3"))
                    .as("after a caught error")
                    .containsExactly("open");

            Web web = new Web(context);
            awaitHealth(web, 200);
            assertThat(web.get(HEALTH + "/nextval").body()).contains("UP");
            cluster.killAll();
            awaitHealth(web, 503);
            transaction.executeWithoutResult(status -> entities.persist(new Receipt()));
            assertThat(web.get(HEALTH + "/nextval").body())
                    .contains(
                            "\"waitingDocuments\":1",
                            "\"heldDocuments\":0",
                            "\"problems\":",
                            "oldestWaitingSeconds");
            assertThat(meters.get("nextval.documents.held").gauge().value()).isZero();
            assertThat(meters.get("nextval.documents.waiting").gauge().value()).isOne();
            assertThat(meters.get("nextval.documents.oldest.seconds").gauge().value()).isPositive();
            assertShippedAlertsHaveTheirMeters(meters);
            CompletableFuture<Void> waiting =
                    CompletableFuture.runAsync(
                            () ->
                                    transaction.executeWithoutResult(
                                            status -> entities.persist(new Bill())));
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () ->
                                    waiting.isDone()
                                            || meters.get("nextval.driver.retries")
                                                            .counter()
                                                            .count()
                                                    > 0);
            assertThat(meters.get("nextval.driver.retries").counter().count()).isPositive();
            cluster.restartAll();
            awaitHealth(web, 200);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> meters.get("nextval.documents.waiting").gauge().value() == 0);
        }
    }

    private static void awaitHealth(Web web, int status) {
        await().atMost(Duration.ofSeconds(90)).until(() -> web.get(HEALTH).statusCode() == status);
    }

    /** Prometheus has a gauge without a unit under its name in snake case. */
    private static void assertShippedAlertsHaveTheirMeters(MeterRegistry meters)
            throws IOException {
        Path rules =
                Path.of(
                        System.getProperty("basedir", ""),
                        "../../../../backend/distribution/src/main/assembly/conf/prometheus/nextval.rules.yml");
        assertThat(
                        Pattern.compile("nextval_(documents|numbering)_\\w+")
                                .matcher(Files.readString(rules))
                                .results()
                                .map(MatchResult::group))
                .isNotEmpty()
                .allSatisfy(
                        name ->
                                assertThat(
                                                meters.get(name.replace('_', '.'))
                                                        .gauge()
                                                        .getId()
                                                        .getBaseUnit())
                                        .isNull());
    }
}
