package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.postgres.PostgresServer;
import io.nextval.purchases.Purchase;
import io.nextval.purchases.Purchases;
import io.nextval.purchases.Receipt;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import jakarta.persistence.EntityManager;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Spring Data JPA with entities in PostgreSQL and ids of a cluster. */
@Timeout(120)
@Tag("every-version")
final class JpaIT {
    private static final int ROWS = 60;

    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void startPostgres() throws IOException {
        postgres = PostgresServer.start();
    }

    @AfterAll
    static void stopPostgres() throws IOException {
        postgres.close();
    }

    @Test
    void takesTheClusterFromAProperty() throws SQLException {
        savesWithIdsOfTheCluster(
                "by_property",
                List.of(),
                "spring.jpa.properties.nextval.url=jdbc:nextval:mem:JpaIT1");
    }

    @Test
    void takesTheClusterFromADataSource() throws SQLException {
        savesWithIdsOfTheCluster(
                "by_source",
                List.of(SequencesConfiguration.class, OfThisVersion.Numbers.class),
                "app.sequences.jdbc-url=jdbc:nextval:mem:JpaIT2",
                "app.sequences.maximum-pool-size=1");
    }

    private static void savesWithIdsOfTheCluster(
            String database, List<Class<?>> more, String... settings) throws SQLException {
        List<Class<?>> sources = new ArrayList<>(more);
        sources.add(WithPurchases.class);
        String[] all =
                Stream.concat(
                                Stream.of(
                                        "spring.datasource.url=" + url(database),
                                        "spring.datasource.hikari.maximum-pool-size=1",
                                        "spring.jpa.hibernate.ddl-auto=update"),
                                Stream.of(settings))
                        .toArray(String[]::new);
        try (ConfigurableApplicationContext context = Application.start(sources, all)) {
            Purchases purchases = context.getBean(Purchases.class);
            List<Purchase> saved =
                    purchases.saveAll(
                            Stream.generate(() -> new Purchase("Ada")).limit(ROWS).toList());
            assertThat(saved)
                    .extracting(Purchase::id)
                    .containsExactlyElementsOf(LongStream.rangeClosed(1, ROWS).boxed().toList());
            assertThat(
                            context.getBean(JdbcClient.class)
                                    .sql("SELECT count(*) FROM purchase")
                                    .query(Long.class)
                                    .single())
                    .isEqualTo(ROWS);
            assertThat(purchases.findById(2L))
                    .hasValueSatisfying(found -> assertThat(found.customer()).isEqualTo("Ada"));
            keepsTheNumbersOfEntitiesThatChangeAfterSave(context);
            waitsForANumberWhileSpringHoldsTheOnlyConnection(context);
        }
    }

    private static void waitsForANumberWhileSpringHoldsTheOnlyConnection(
            ConfigurableApplicationContext context) {
        EntityManager entities = context.getBean(EntityManager.class);
        Receipt receipt = new Receipt();
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(
                        status -> {
                            entities.persist(receipt);
                            TransactionSynchronizationManager.registerSynchronization(
                                    new TransactionSynchronization() {
                                        @Override
                                        public void afterCommit() {
                                            NextvalDocuments.await(
                                                    entities.getEntityManagerFactory(),
                                                    receipt,
                                                    Duration.ofSeconds(25));
                                        }
                                    });
                        });
        assertThat(receipt.number()).isOne();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> entities.find(Receipt.class, receipt.id()).isSent());
    }

    private static void keepsTheNumbersOfEntitiesThatChangeAfterSave(
            ConfigurableApplicationContext context) {
        List<Purchase> changed = List.of(new Purchase("Ada"), new Purchase("Ada"));
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(
                        status ->
                                changed.forEach(
                                        each ->
                                                context.getBean(Purchases.class)
                                                        .save(each)
                                                        .transferTo("Bob")));
        assertThat(changed).extracting(Purchase::receipt).containsExactly("R-61", "R-62");
        assertThat(
                        context.getBean(JdbcClient.class)
                                .sql(
                                        "SELECT receipt FROM purchase WHERE customer = 'Bob' ORDER BY id")
                                .query(String.class)
                                .list())
                .containsExactly("R-61", "R-62");
    }

    private static String url(String database) throws SQLException {
        try (var connection = postgres.getPostgresDatabase().getConnection();
                var statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + database);
        }
        return postgres.getJdbcUrl("postgres", database);
    }

    /** Where Spring Boot looks for entities and repositories. */
    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackageClasses = Purchase.class)
    static class WithPurchases {}
}
