package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.integrations.LocalIdsIT.ByIdentity;
import io.nextval.integrations.LocalIdsIT.ByLocalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Persistence;
import jakarta.persistence.Table;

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
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The driver beside a database whose own sequences hold ranges from the same cluster. */
@Timeout(120)
final class RangedSequencesIT {
    private static final String CLUSTER = "mem:RangedSequencesIT";
    private static final String URL = "jdbc:nextval:" + CLUSTER;
    private static final String IDENTITY = "byidentity_id_seq";
    private static final String POOLED = "local_seq";
    private static final long FIRST = 1_001;
    private static final long LAST = 101_001;
    private static final List<Logger> LOGGERS =
            List.of(
                    Logger.getLogger("io.nextval.hibernate"),
                    Logger.getLogger("io.nextval.routing"));

    @RegisterExtension static final Postgres POSTGRES = new Postgres("ranged_sequences");

    private static int urls;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @Entity(name = "Annotated")
    @Table(name = "ByIdentity")
    public static class Annotated {
        @Id
        @NextvalSequence(IDENTITY)
        @Nullable Long id;
    }

    @BeforeEach
    void giveRanges() throws SQLException {
        POSTGRES.execute(
                "DROP SCHEMA public CASCADE",
                "CREATE SCHEMA public",
                "CREATE TABLE ByIdentity (id bigserial PRIMARY KEY, label text)",
                "CREATE TABLE ByLocalSequence (id bigint PRIMARY KEY)",
                "CREATE SEQUENCE local_seq INCREMENT 50");
        give(IDENTITY, 1);
        give(POOLED, 50);
        for (Logger logger : LOGGERS) {
            logger.setFilter(
                    line ->
                            line.getLevel().intValue() >= Level.WARNING.intValue()
                                    && warnings.add(line.getMessage()));
        }
    }

    @AfterEach
    void drop() throws SQLException {
        LOGGERS.forEach(logger -> logger.setFilter(null));
        Sql.execute(URL, "DROP SEQUENCE " + IDENTITY + ", " + POOLED);
    }

    private static void give(String sequence, long step) throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE %s INCREMENT %s".formatted(sequence, step));
        Sql.execute(
                URL, "COMMENT ON SEQUENCE " + sequence + " IS '[has ranges] [optimizers: none]'");
        Sql.execute(URL, "SELECT advance('%s', %s)".formatted(sequence, LAST));
        POSTGRES.execute(
                "ALTER SEQUENCE %1$s MINVALUE %2$s MAXVALUE %3$s START %2$s RESTART"
                        .formatted(sequence, FIRST + step, LAST - step),
                record(sequence, sequence));
    }

    private static String record(String sequence, String source) {
        return "COMMENT ON SEQUENCE %s IS 'Ours [nextval range: %s-%s of public/%s, cluster c, holder a/1, since 2027-01-01T00:00:00Z]'"
                .formatted(sequence, FIRST, LAST, source);
    }

    /** Returns a new URL, because the driver checks and warns once for a URL. */
    private static String wrappingUrl(String listed) {
        urls++;
        return POSTGRES.wrappedUrl(CLUSTER, listed)
                + "&nextval.ignoreLocalSequences=&ApplicationName=a"
                + urls;
    }

    private static void store(String listed, Class<?> entity) throws Exception {
        try (HikariDataSource pool = Pools.open(wrappingUrl(listed));
                SessionFactory factory =
                        Hibernate.boot(pool, "none", Map.of("nextval.url", URL), entity)) {
            LocalIdsIT.store(factory, entity);
        }
    }

    private static long count(String from) throws SQLException {
        try (Connection database = POSTGRES.connect();
                Statement query = database.createStatement();
                ResultSet row = query.executeQuery("SELECT count(*) FROM " + from)) {
            row.next();
            return row.getLong(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", IDENTITY, POOLED})
    void anIdentityEntityStartsWithoutAWarning(String listed) throws Exception {
        store(listed, ByIdentity.class);

        assertThat(warnings).isEmpty();
    }

    @Test
    void aRangeOfAnotherSequenceIsStillRefused() throws Exception {
        POSTGRES.execute(record(IDENTITY, POOLED));

        assertThatThrownBy(() -> store(IDENTITY, ByIdentity.class))
                .hasStackTraceContaining("other databases would get the same ids");
        assertThat(warnings).anyMatch(line -> line.startsWith("DUPLICATE NUMBERS"));
    }

    @Test
    void aClusterWithinTheRangeIsRefused() throws Exception {
        Sql.execute(URL, "SELECT setval('%s', %s)".formatted(POOLED, FIRST + 100));

        assertThatThrownBy(() -> store(POOLED, ByLocalSequence.class))
                .hasStackTraceContaining("would repeat numbers");
    }

    @Test
    void theAnnotationAcceptsTheRowsOfARange() throws Exception {
        store(IDENTITY, ByIdentity.class);
        store(IDENTITY, Annotated.class);

        assertThat(count("ByIdentity WHERE id > " + LAST)).isEqualTo(LocalIdsIT.ROWS);
        assertThat(warnings).isEmpty();
    }

    @Test
    void pooledBlocksFromTheClusterAndFromTheRangeStayApart() throws Exception {
        store(IDENTITY, ByLocalSequence.class);
        store(POOLED, ByLocalSequence.class);

        assertThat(count("ByLocalSequence WHERE id BETWEEN " + FIRST + " AND " + LAST))
                .isEqualTo(LocalIdsIT.ROWS);
        assertThat(count("ByLocalSequence WHERE id > " + LAST)).isEqualTo(LocalIdsIT.ROWS);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {ByIdentity.class, ByLocalSequence.class})
    void eclipseLinkCausesNoWarning(Class<?> entity) throws Exception {
        try (HikariDataSource pool = Pools.open(wrappingUrl(IDENTITY));
                EntityManagerFactory factory =
                        Persistence.createEntityManagerFactory(
                                "local-ids",
                                Map.of(
                                        "jakarta.persistence.nonJtaDataSource",
                                        pool,
                                        "eclipselink.ddl-generation",
                                        "none"))) {
            LocalIdsIT.store(factory, entity);
        }

        assertThat(warnings).isEmpty();
    }
}
