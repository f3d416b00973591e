package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.SequenceGenerator;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.Serializable;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Applications with two databases, whose generators share the sequence {@code local_seq}. */
@Timeout(120)
@Tag("every-version")
final class OptimizersIT {
    private static final String PREFERRED = "hibernate.id.optimizer.pooled.preferred";
    private static final String MISMATCH = "hibernate.id.sequence.increment_size_mismatch_strategy";
    private static final String REPLACE = "nextval.replaceOptimizer";
    private static final String CONNECTION = "hibernate.connection.url";

    private static Numbers numbers;
    private static String east;
    private static String west;

    private final List<SessionFactory> factories = new ArrayList<>();

    @Entity(name = "Annotated")
    static class Annotated {
        @Id
        @NextvalSequence("local_seq")
        @Nullable Long id;
    }

    record PartId(@Nullable Long id, @Nullable Long shelf) implements Serializable {}

    @Entity(name = "Part")
    @IdClass(PartId.class)
    static class Part {
        @Id
        @GeneratedValue(generator = "parts")
        @SequenceGenerator(name = "parts", sequenceName = "local_seq")
        @Nullable Long id;

        @Id @Nullable Long shelf;
    }

    @BeforeAll
    static void start() throws SQLException {
        numbers = Numbers.start("OptimizersIT");
        east = wrapped("optimizers_east");
        west = wrapped("optimizers_west");
    }

    private static String wrapped(String database) throws SQLException {
        return "jdbc:nextval:postgresql://localhost:"
                + Postgres.database(database).getPortNumbers()[0]
                + "/"
                + database
                + "?user=postgres&nextval.cluster=mem:OptimizersIT&nextval.sequences=local_seq";
    }

    @AfterAll
    static void stop() throws SQLException {
        numbers.close();
    }

    @AfterEach
    void close() throws SQLException {
        factories.forEach(SessionFactory::close);
        numbers.execute("DROP SEQUENCE IF EXISTS local_seq");
    }

    @ParameterizedTest
    @CsvSource({"pooled, pooled-lo", "pooled-lo, pooled", "pooled, hilo"})
    void refusesTheSecondApplicationAndNamesTheSetting(String first, String second)
            throws SQLException {
        SessionFactory running = open(east, first, Orm.DDL, "create");
        List<Long> ids = store(running, 60);
        assertRefused(() -> open(west, second, Orm.DDL, "create"), PREFERRED + "=" + first);

        ids.addAll(store(open(west, first, Orm.DDL, "create"), 60));
        ids.addAll(store(running, 60));
        ids.addAll(store(open(east, first), 60));
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void acceptsOptimizersWhoseRangesDoNotMeet() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        numbers.execute("COMMENT ON SEQUENCE local_seq IS 'Of all shards'");
        List<Long> ids = store(open(east, "pooled-lo", Orm.DDL, "update"), 60);
        ids.addAll(store(open(west, "pooled-lotl", Orm.DDL, "update"), 60));
        ids.addAll(store(open(west, "none"), 3));
        ids.add(annotatedId());
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(Sql.rows(numbers.url(), "SELECT comment FROM nextval.sequences"))
                .containsExactly("Of all shards [optimizers: pooled-lo 50, none]");
    }

    @Test
    void refusesAnAllocationSizeAboveTheIncrement() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 10");
        assertRefused(() -> open(east, "pooled", MISMATCH, "log"), "allocationSize = 10");
    }

    @ParameterizedTest
    @CsvSource({"pooled-lo, pooled", "pooled, pooled-lo", "hilo, pooled"})
    void changesTheOptimizerAfterTheOldInstancesHaveStopped(String before, String after)
            throws SQLException {
        change(before, after, "");
    }

    @Test
    @Tag("nightly")
    void changesTheOptimizerOfACachedSequence() throws SQLException {
        change("pooled-lo", "pooled", "CACHE 20");
    }

    private void change(String before, String after, String options) throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50 " + options);
        SessionFactory old = open(east, before, Orm.DDL, "update");
        List<Long> ids = store(old, 120);
        old.close();

        assertRefused(() -> open(east, after), REPLACE + "=" + before + " 50");
        ids.addAll(store(open(east, after, REPLACE, before + " 50"), 120));
        ids.addAll(store(open(east, after), 60));
        assertThat(ids).doesNotHaveDuplicates();
        assertRefused(() -> open(east, before), PREFERRED + "=" + after);
    }

    @Test
    void aSingleDatabaseStillRecreatesItsSequence() throws SQLException {
        String alone = east.replace("=local_seq", "=local_seq&nextval.schema=alone");
        numbers.execute("CREATE SCHEMA alone");
        assertThat(store(open(alone, "pooled", Orm.DDL, "create"), 2)).containsExactly(1L, 2L);
        assertThat(store(open(alone, "pooled-lo", Orm.DDL, "create"), 2)).containsExactly(1L, 2L);
        numbers.execute("DROP SCHEMA alone CASCADE");
    }

    @Test
    void refusesAtTheFirstIdIfTheSequenceWasMissingAtStartup() throws SQLException {
        SessionFactory early = open(west, "pooled-lo");
        assertThat(store(open(east, "pooled", Orm.DDL, "create"), 1)).containsExactly(1L);
        assertRefused(() -> store(early, 1), PREFERRED + "=pooled");
        assertRefused(() -> store(early, 1), PREFERRED + "=pooled");
    }

    @Test
    void refusesOnADirectConnectionAndInACompositeId() throws SQLException {
        open(numbers.url(), "pooled", Orm.DDL, "create");
        assertRefused(() -> open(numbers.url(), "pooled-lo"), PREFERRED + "=pooled");
        assertRefused(
                () -> Orm.build(Map.of(CONNECTION, west, PREFERRED, "pooled-lo"), Part.class),
                PREFERRED + "=pooled");
    }

    @Test
    void keepsTheAnnotationAndHiloApart() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq");
        assertThat(annotatedId()).isEqualTo(1);
        assertRefused(() -> open(east, "hilo"), PREFERRED + "=none");

        numbers.execute("DROP SEQUENCE local_seq");
        numbers.execute("CREATE SEQUENCE local_seq");
        open(east, "hilo");
        assertRefused(this::annotatedId, "hilo 50");
    }

    @Test
    void acceptsOnlyOneOfTwoSimultaneousClaims() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < 20; round++) {
                numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
                CyclicBarrier start = new CyclicBarrier(2);
                Future<String> down = threads.submit(() -> claim("pooled 50", start));
                Future<String> up = threads.submit(() -> claim("pooled-lo 50", start));
                assertThat(List.of(down.get(), up.get())).containsOnlyOnce("accepted", "23P01");
                numbers.execute("DROP SEQUENCE local_seq");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static String claim(String optimizer, CyclicBarrier start) throws Exception {
        try (Connection connection = DriverManager.getConnection(numbers.url());
                Statement statement = connection.createStatement()) {
            start.await();
            statement.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER '" + optimizer + "'");
            return "accepted";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    private static void assertRefused(ThrowingCallable call, String remedy) {
        assertThatThrownBy(call)
                .satisfies(e -> assertThat(Messages.of(e)).contains("local_seq", "repeat", remedy));
    }

    private SessionFactory open(String url, String optimizer, String... more) {
        Map<String, Object> settings = new HashMap<>(Map.of(CONNECTION, url, PREFERRED, optimizer));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        SessionFactory factory = Orm.build(settings, LocalRow.class);
        factories.add(factory);
        return factory;
    }

    private @Nullable Long annotatedId() {
        try (SessionFactory factory =
                Orm.build(Map.of(CONNECTION, west, Orm.URL, numbers.url()), Annotated.class)) {
            Annotated row = new Annotated();
            factory.inSession(session -> session.persist(row));
            return row.id;
        }
    }

    /** Returns the ids of new entities. They are not flushed, so the tests share no rows. */
    private static List<Long> store(SessionFactory factory, int count) {
        List<Long> ids = new ArrayList<>();
        factory.inSession(
                session -> {
                    for (int i = 0; i < count; i++) {
                        LocalRow row = new LocalRow();
                        session.persist(row);
                        ids.add(row.id);
                    }
                });
        return ids;
    }
}
