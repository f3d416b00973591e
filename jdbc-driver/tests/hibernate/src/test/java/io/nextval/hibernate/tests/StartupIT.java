package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nextval.hibernate.tests.Settled.Keyed;
import io.nextval.hibernate.tests.Settled.Unkeyed;

import org.hibernate.SessionFactory;
import org.hibernate.boot.MetadataSources;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.boot.registry.StandardServiceRegistry;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.service.Service;
import org.hibernate.service.spi.Stoppable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What a session factory reports when it starts in an unusual environment. */
@Timeout(180)
@Tag("every-version")
final class StartupIT {
    @RegisterExtension final Shop shop = new Shop();

    @Test
    void validationPrintsTheStatementsForAllMissingSequences() throws SQLException {
        shop.open(Keyed.class, Unkeyed.class).close();
        Shop.cluster("DROP SEQUENCE keyed, unkeyed");
        Shop.sql("INSERT INTO Unkeyed (number) VALUES (41)");
        Supplier<SessionFactory> validated =
                () -> shop.open(Map.of(Orm.DDL, "validate"), Keyed.class, Unkeyed.class);
        for (String statement :
                Messages.of(catchThrowable(validated::get))
                        .lines()
                        .filter(line -> line.startsWith("CREATE"))
                        .toList()) {
            Shop.cluster(statement);
        }
        assertThat(Shop.store(validated.get(), new Unkeyed()).number).isEqualTo(42);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.hibernate.integrator.spi.Integrator",
                "org.hibernate.service.spi.ServiceContributor"
            })
    void aLostServiceFileFailsTheStart(String lost) {
        ClassLoaderServiceImpl repackaged =
                new ClassLoaderServiceImpl() {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public <S> Collection<S> loadJavaServices(Class<S> service) {
                        return service.getName().equals(lost)
                                ? List.of()
                                : super.loadJavaServices(service);
                    }
                };
        try (StandardServiceRegistry registry =
                new StandardServiceRegistryBuilder(
                                new BootstrapServiceRegistryBuilder()
                                        .applyClassLoaderService(repackaged)
                                        .build())
                        .applySettings(Map.of(Orm.ENTITIES, shop.pool, Orm.URL, Shop.CLUSTER))
                        .build()) {
            assertThatThrownBy(() -> build(registry).close())
                    .hasStackTraceContaining("META-INF/services/" + lost);
        }
    }

    /**
     * Quarkus creates every service while it builds an application, stops it, and uses it again.
     */
    @Test
    void theServiceNeedsNoSettingsUntilItIsUsedAndWorksAfterAStop() throws Exception {
        Class<? extends Service> service =
                Class.forName("io.nextval.hibernate.documents.ClusterService")
                        .asSubclass(Service.class);
        try (StandardServiceRegistry unused = new StandardServiceRegistryBuilder().build()) {
            assertThat(unused.getService(service)).isNotNull();
        }
        StandardServiceRegistry registry =
                new StandardServiceRegistryBuilder()
                        .applySettings(
                                Map.of(
                                        Orm.ENTITIES,
                                        shop.pool,
                                        Orm.URL,
                                        Shop.CLUSTER,
                                        Orm.DDL,
                                        "create-only"))
                        .build();
        ((Stoppable) registry.requireService(service)).stop();
        try (SessionFactory factory = build(registry)) {
            assertThat(Shop.store(factory, new Unkeyed()).number).isOne();
        }
    }

    private static SessionFactory build(StandardServiceRegistry registry) {
        return new MetadataSources(registry)
                .addAnnotatedClass(Unkeyed.class)
                .buildMetadata()
                .buildSessionFactory();
    }
}
