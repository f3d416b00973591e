package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.testkit.Sql;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/**
 * JUnit extension: an empty database behind a pool of one connection, and a cluster without
 * sequences.
 */
final class Shop implements BeforeEachCallback, AfterEachCallback {
    static final Duration LONG = Duration.ofSeconds(60);
    static final String CLUSTER = "jdbc:nextval:mem:Shop";
    static final String DATABASE = database();
    static final String INTERVAL = "nextval.settleInterval";

    /** As in Spring, a session keeps its connection until it is closed. */
    static final Map<String, Object> HOLDING =
            Map.of("hibernate.connection.handling_mode", "DELAYED_ACQUISITION_AND_HOLD");

    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    final HikariDataSource pool = new HikariDataSource();
    final List<String> logged = new CopyOnWriteArrayList<>();
    private final List<SessionFactory> factories = new ArrayList<>();

    private static String database() {
        try {
            return "jdbc:postgresql://localhost:"
                    + Postgres.database("shop").getPortNumbers()[0]
                    + "/shop?user=postgres";
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
        sql("DROP SCHEMA IF EXISTS public, acme, beta CASCADE; CREATE SCHEMA public");
        for (String name :
                Sql.rows(CLUSTER, "SELECT \"schema\" || '.' || name FROM nextval.sequences")) {
            cluster("DROP SEQUENCE " + name);
        }
        pool.setJdbcUrl(DATABASE);
        pool.setMaximumPoolSize(1);
        LOGGER.setFilter(record -> logged.add(record.getMessage()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        factories.forEach(SessionFactory::close);
        pool.close();
        LOGGER.setFilter(null);
    }

    SessionFactory open(Class<?>... entities) {
        return open(Map.of(), entities);
    }

    SessionFactory open(Map<String, ?> more, Class<?>... entities) {
        Map<String, Object> settings =
                new HashMap<>(
                        Map.of(
                                Orm.ENTITIES,
                                pool,
                                Orm.URL,
                                CLUSTER,
                                Orm.DDL,
                                factories.isEmpty() ? "create-only" : "none"));
        settings.putAll(more);
        SessionFactory factory = Orm.build(settings, entities);
        factories.add(factory);
        return factory;
    }

    static <T> T store(SessionFactory factory, T entity) {
        factory.inTransaction(session -> session.persist(entity));
        return entity;
    }

    static <T> T store(SessionFactory factory, Object tenant, T entity) {
        try (Session session = factory.withOptions().tenantIdentifier(tenant).openSession()) {
            session.beginTransaction();
            session.persist(entity);
            session.getTransaction().commit();
        }
        return entity;
    }

    static void rollBack(SessionFactory factory, Object entity) {
        factory.inSession(
                session -> {
                    session.beginTransaction();
                    session.persist(entity);
                    session.flush();
                    session.getTransaction().rollback();
                });
    }

    static void sql(String sql) throws SQLException {
        Sql.execute(DATABASE, sql);
    }

    static List<String> rows(String query) throws SQLException {
        return Sql.rows(DATABASE, query);
    }

    static void cluster(String sql) throws SQLException {
        Sql.execute(CLUSTER, sql);
    }

    /** The states of all numbers, in order. */
    static List<String> states() throws SQLException {
        return Sql.rows(
                CLUSTER,
                "SELECT state FROM nextval.numbers ORDER BY sequence_schema, sequence_name, series, period_start, number");
    }

    static void awaitStates(String... expected) {
        await().atMost(LONG).untilAsserted(() -> assertThat(states()).containsExactly(expected));
    }
}
