package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Persistence;
import jakarta.persistence.SequenceGenerator;

import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The warnings of entities whose ids a wrapping URL cannot make global. */
@Timeout(120)
final class LocalIdsIT {
    private static final String CLUSTER = "mem:LocalIdsIT";
    static final int ROWS = 120;
    private static final List<Logger> LOGGERS =
            List.of(
                    Logger.getLogger("io.nextval.hibernate"),
                    Logger.getLogger("io.nextval.routing"));

    @RegisterExtension static final Postgres POSTGRES = new Postgres("local_ids");

    private static int urls;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @Entity(name = "ByIdentity")
    public static class ByIdentity {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;

        String label = "";
    }

    @Entity(name = "ByTable")
    public static class ByTable {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        @Nullable Long id;
    }

    public static class Pair {
        @Nullable Long id;
        int region;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Pair pair
                    && Objects.equals(id, pair.id)
                    && region == pair.region;
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, region);
        }
    }

    @Entity(name = "PartByTable")
    @IdClass(Pair.class)
    public static class PartByTable {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        @Nullable Long id;

        @Id int region;
    }

    @Entity(name = "ByDefault")
    public static class ByDefault {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "ByLocalSequence")
    public static class ByLocalSequence {
        @Id
        @GeneratedValue(strategy = GenerationType.SEQUENCE, generator = "local_seq")
        @SequenceGenerator(name = "local_seq")
        @Nullable Long id;
    }

    @Entity(name = "ByGlobalSequence")
    public static class ByGlobalSequence {
        @Id
        @GeneratedValue(strategy = GenerationType.SEQUENCE, generator = "global_seq")
        @SequenceGenerator(name = "global_seq", sequenceName = "global_seq", allocationSize = 1)
        @Nullable Long id;
    }

    @BeforeEach
    void listen() throws SQLException {
        POSTGRES.execute("DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
        Sql.execute("jdbc:nextval:" + CLUSTER, "CREATE SEQUENCE IF NOT EXISTS global_seq");
        for (Logger logger : LOGGERS) {
            logger.setFilter(
                    line ->
                            line.getLevel().equals(Level.WARNING)
                                    && warnings.add(line.getMessage()));
        }
    }

    @AfterEach
    void stopListening() {
        LOGGERS.forEach(logger -> logger.setFilter(null));
    }

    /** Returns a new URL, because the driver warns once for a URL. */
    private static String wrappingUrl() {
        urls++;
        return POSTGRES.wrappedUrl(CLUSTER, "global_seq") + "&ApplicationName=a" + urls;
    }

    @ParameterizedTest
    @ValueSource(classes = {ByIdentity.class, ByTable.class, PartByTable.class})
    void hibernateWarnsOnceEvenIfNoEntityHasASequence(Class<?> entity) throws Exception {
        storeWithHibernate(wrappingUrl(), entity);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("other databases can get the same ids: " + entity.getName());
    }

    @Test
    void hibernateDoesNotWarnWithoutAWrappingUrlOrOfAGlobalSequence() throws Exception {
        storeWithHibernate(POSTGRES.url(), ByIdentity.class);
        storeWithHibernate(wrappingUrl(), ByGlobalSequence.class);

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {ByDefault.class, ByTable.class, ByIdentity.class, ByLocalSequence.class})
    void eclipseLinkWarnsOnce(Class<?> entity) throws Exception {
        storeWithEclipseLink(entity);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("EclipseLink", "other databases can get the same ids");
    }

    @Test
    void eclipseLinkDoesNotWarnOfAGlobalSequenceOrOfTheCountersOfTheApplication() throws Exception {
        storeWithEclipseLink(ByGlobalSequence.class);
        try (Connection connection = DriverManager.getConnection(wrappingUrl());
                PreparedStatement update =
                        connection.prepareStatement(
                                "UPDATE ByGlobalSequence SET id = id + ? WHERE id > 0")) {
            update.setInt(1, 1_000_000);
            assertThat(update.executeUpdate()).isEqualTo(ROWS);
        }

        assertThat(warnings).isEmpty();
    }

    private static void storeWithHibernate(String url, Class<?> entity) throws Exception {
        try (HikariDataSource pool = Pools.open(url);
                SessionFactory factory = Hibernate.boot(pool, "update", entity)) {
            store(factory, entity);
        }
    }

    private static void storeWithEclipseLink(Class<?> entity) throws Exception {
        // EclipseLink's own DDL for this table is invalid.
        POSTGRES.execute("CREATE TABLE ByIdentity (id bigserial, label text)");
        try (HikariDataSource pool = Pools.open(wrappingUrl());
                EntityManagerFactory factory =
                        Persistence.createEntityManagerFactory(
                                "local-ids",
                                Map.of("jakarta.persistence.nonJtaDataSource", pool))) {
            store(factory, entity);
        }
    }

    static void store(EntityManagerFactory factory, Class<?> entity) throws Exception {
        try (EntityManager manager = factory.createEntityManager()) {
            manager.getTransaction().begin();
            for (int i = 0; i < ROWS; i++) {
                manager.persist(entity.getConstructor().newInstance());
            }
            manager.getTransaction().commit();
        }
    }
}
