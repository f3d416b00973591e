package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;

import org.hibernate.SessionFactory;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/** A Hibernate that does not find the driver's services, as in an application server. */
@Timeout(120)
final class UncheckedHibernateIT {
    private static final String CLUSTER = "mem:UncheckedHibernateIT";
    private static final String DIRECT = "jdbc:nextval:" + CLUSTER;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("unchecked_hibernate");

    @Entity(name = "pooled")
    static class Pooled {
        @Id
        @GeneratedValue(generator = "pooled_seq")
        @SequenceGenerator(name = "pooled_seq", sequenceName = "pooled_seq")
        long id;
    }

    @Entity(name = "plain")
    static class Plain {
        @Id
        @GeneratedValue(generator = "plain_seq")
        @SequenceGenerator(name = "plain_seq", sequenceName = "plain_seq", allocationSize = 1)
        long id;
    }

    @BeforeEach
    void createSequences() throws SQLException {
        Sql.execute(
                DIRECT,
                "DROP SEQUENCE IF EXISTS pooled_seq, plain_seq",
                "CREATE SEQUENCE pooled_seq START 1001 INCREMENT 50",
                "CREATE SEQUENCE plain_seq");
        POSTGRES.execute(
                "DROP TABLE IF EXISTS pooled, plain",
                "CREATE TABLE pooled (id bigint)",
                "CREATE TABLE plain (id bigint)");
    }

    @Test
    void isRefusedAnIncrementAboveOneUntilTheUrlNamesItsOptimizer() throws SQLException {
        assertThatThrownBy(() -> store("", new Pooled()))
                .hasStackTraceContaining("nextval.optimizer=pooled");
        store("", new Plain());
        store("&nextval.optimizer=pooled", new Pooled(), new Plain());

        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM pooled")).containsExactly(952L);
        String claimed =
                "SELECT count(*) FROM nextval.sequences WHERE comment = '[optimizers: pooled 50]'";
        assertThat(Sql.numbers(DIRECT, claimed)).containsExactly(1L);
    }

    @Test
    void isRefusedBesideAnotherOptimizer() throws SQLException {
        Sql.execute(DIRECT, "ALTER SEQUENCE pooled_seq ADD OPTIMIZER 'pooled-lo 50'");

        assertThatThrownBy(() -> store("&nextval.optimizer=pooled", new Pooled()))
                .hasStackTraceContaining("would repeat ids of applications");
        assertThat(Sql.numbers(DIRECT, "SELECT nextval('pooled_seq')")).containsExactly(1001L);
    }

    @Test
    void anUnknownOptimizerFailsTheStart() {
        String url = POSTGRES.wrappedUrl(CLUSTER, "*") + "&nextval.optimizer=pool";
        assertThatThrownBy(() -> DriverManager.getConnection(url))
                .hasMessageContaining("nextval.optimizer: \"pool\" is not an optimizer");
    }

    private static void store(String parameters, Object... rows) {
        var withoutDriver =
                new ClassLoaderServiceImpl() {
                    @Override
                    public <S> Collection<S> loadJavaServices(Class<S> contract) {
                        return super.loadJavaServices(contract).stream()
                                .filter(each -> !each.getClass().getName().contains("nextval"))
                                .toList();
                    }
                };
        Configuration configuration =
                new Configuration(
                        new BootstrapServiceRegistryBuilder()
                                .applyClassLoaderService(withoutDriver)
                                .build());
        configuration.addAnnotatedClass(Pooled.class).addAnnotatedClass(Plain.class);
        try (HikariDataSource pool = Pools.open(POSTGRES.wrappedUrl(CLUSTER, "*") + parameters)) {
            configuration.getProperties().put(AvailableSettings.JAKARTA_NON_JTA_DATASOURCE, pool);
            try (SessionFactory factory = configuration.buildSessionFactory()) {
                factory.inTransaction(session -> List.of(rows).forEach(session::persist));
            }
        }
    }
}
