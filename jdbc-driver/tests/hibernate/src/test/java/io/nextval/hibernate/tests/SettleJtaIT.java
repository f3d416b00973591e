package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.narayana.NarayanaTransactionIntegration;
import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.tests.Settled.Keyed;
import io.nextval.hibernate.tests.Settled.Unkeyed;

import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * {@code settle} and {@code afterCommit} in transactions of Narayana, with Agroal's pool, as in
 * Quarkus and WildFly.
 */
@Timeout(120)
@Tag("every-version")
final class SettleJtaIT {
    @Test
    void numbersFollowTheTransaction(@TempDir Path logs) throws Exception {
        System.setProperty("ObjectStoreEnvironmentBean.objectStoreDir", logs.toString());
        System.setProperty("CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false");
        TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
        String url = Postgres.database("settle_jta_it").getUrl();
        var configuration =
                new AgroalDataSourceConfigurationSupplier()
                        .connectionPoolConfiguration(
                                pool ->
                                        pool.maxSize(1)
                                                .transactionIntegration(
                                                        new NarayanaTransactionIntegration(
                                                                manager,
                                                                new TransactionSynchronizationRegistryImple()))
                                                .connectionFactoryConfiguration(
                                                        connections ->
                                                                connections
                                                                        .jdbcUrl(url)
                                                                        .principal(
                                                                                new NamePrincipal(
                                                                                        "postgres"))));
        try (Numbers numbers = Numbers.start("SettleJtaIT");
                AgroalDataSource pool = AgroalDataSource.from(configuration);
                SessionFactory factory =
                        Orm.build(
                                Map.of(
                                        Orm.ENTITIES,
                                        pool,
                                        Orm.URL,
                                        numbers.url(),
                                        Orm.DDL,
                                        "create",
                                        "nextval.settleInterval",
                                        0,
                                        "hibernate.transaction.coordinator_class",
                                        "jta"),
                                Keyed.class,
                                Unkeyed.class,
                                AfterCommitIT.Bill.class)) {
            manager.begin();
            persist(factory);
            manager.rollback();
            assertThat(Settled.states(numbers, "keyed")).containsExactly("open");
            assertThat(Settled.states(numbers, "unkeyed")).containsExactly("void");

            manager.begin();
            persist(factory);
            manager.setRollbackOnly();
            assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
            assertThat(Settled.states(numbers, "unkeyed")).containsExactly("void", "void");

            manager.begin();
            persist(factory);
            assertThat(Settled.states(numbers, "keyed")).containsExactly("open");
            manager.commit();
            assertThat(Settled.states(numbers, "keyed")).containsExactly("settled");
            assertThat(Settled.states(numbers, "unkeyed"))
                    .containsExactly("void", "void", "settled");

            // Here the number is drawn by the flush that the commit causes.
            manager.begin();
            factory.getCurrentSession().persist(Keyed.of("b"));
            manager.commit();
            assertThat(Settled.states(numbers, "keyed")).containsExactly("settled", "settled");

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> Settled.states(numbers, "bills"), List.of("settled")::equals);
            AfterCommitIT.Bill bill = new AfterCommitIT.Bill();
            manager.begin();
            factory.getCurrentSession().persist(bill);
            manager.commit();
            assertThat(NextvalDocuments.await(factory, bill, Duration.ofSeconds(30))).isTrue();
            assertThat(bill.code).isEqualTo("26-2");
        }
    }

    private static void persist(SessionFactory factory) {
        Session session = factory.getCurrentSession();
        session.persist(Keyed.of("a"));
        session.persist(new Unkeyed());
        session.persist(new AfterCommitIT.Bill());
        session.flush();
    }
}
