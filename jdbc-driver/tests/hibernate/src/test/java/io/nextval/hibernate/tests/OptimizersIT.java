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
import org.junit.jupiter.params.provider.ValueSource;

import java.io.Serializable;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Logger;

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
                + "?user=postgres&nextval.owner=false&nextval.cluster=mem:OptimizersIT&nextval.sequences=local_seq";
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
        SessionFactory other = open(west, second, Orm.DDL, "create");
        assertRefused(() -> store(other, 1), PREFERRED + "=" + first);

        ids.addAll(store(open(west, first, Orm.DDL, "create"), 60));
        ids.addAll(store(running, 60));
        ids.addAll(store(open(east, first), 60));
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void anApplicationThatNeverInsertsClaimsNothingAndAlwaysStarts() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        open(west, "pooled-lo");
        assertThat(store(open(east, "pooled"), 2)).containsExactly(1L, 2L);

        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger("io.nextval.hibernate");
        logger.setFilter(record -> warnings.add(record.getMessage()));
        try {
            open(west, "pooled-lo");
        } finally {
            logger.setFilter(null);
        }
        assertThat(warnings)
                .anyMatch(text -> text.contains("23P01") && text.contains("[pooled 50]"));
        assertThat(comment()).isEqualTo("[optimizers: pooled 50]");
    }

    /** Driver 0.5.0 sends this statement at startup, whether or not the application inserts. */
    @Test
    void replacesAReadersStoredClaimAtStartupOnlyOnRequest() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'pooled-lo 50'");
        assertRefused(() -> store(open(east, "pooled"), 1), REPLACE + "=pooled-lo 50");

        open(east, "pooled", REPLACE, "pooled-lo 50");
        assertThat(comment()).isEqualTo("[optimizers: pooled 50]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pooled", "pooled-lo"})
    void acceptsAChangeToIncrementOneAfterTheApplicationHasStopped(String before)
            throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        SessionFactory old = open(east, before);
        List<Long> ids = store(old, 120);
        old.close();
        numbers.execute("ALTER SEQUENCE local_seq INCREMENT BY 1");

        ids.addAll(store(open(east, "pooled", MISMATCH, "fix"), 60));
        ids.add(annotatedId());
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(comment()).isEqualTo("[optimizers: none]");
    }

    /** Driver 0.5.0 only sends the claim, so the node accepts it only if no id can repeat. */
    @Test
    void theNodeWarnsOfASmallerIncrementAndDropsTheClaimsThatItHasPassed() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'pooled 50'");
        assertThat(warningOfIncrement(100)).isEmpty();
        assertThat(warningOfIncrement(1)).contains("pooled 50 would repeat ids", "increment 100");
        numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'none'");
        assertThat(comment()).isEqualTo("[optimizers: none]");

        assertThat(warningOfIncrement(50)).isEmpty();
        numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'pooled-lo 50'");
        assertThat(warningOfIncrement(1)).contains("pooled-lo 50 would repeat ids");
        assertRefused(
                () -> numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'none'"),
                "pooled-lo 50");
    }

    @ParameterizedTest
    @CsvSource({"pooled, true", "pooled, false", "pooled-lo, true"})
    void stopsARunningGeneratorUntilItsIncrementIsRestored(String optimizer, boolean wraps)
            throws SQLException {
        lowerAndRestore(optimizer, wraps, 1);
    }

    @Test
    @Tag("nightly")
    void stopsARunningGeneratorOfACachedSequence() throws SQLException {
        lowerAndRestore("pooled", true, 20);
    }

    private void lowerAndRestore(String optimizer, boolean wraps, int cache) throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50 CACHE " + cache);
        SessionFactory running = open(wraps ? east : numbers.url(), optimizer);
        List<Long> ids = store(running, 60);
        numbers.execute("ALTER SEQUENCE local_seq INCREMENT BY 1");

        assertRefused(() -> store(running, 120, ids), "INCREMENT BY 50");
        assertRefused(() -> store(running, 1, ids), "INCREMENT BY 50");
        numbers.execute("ALTER SEQUENCE local_seq INCREMENT BY 50");
        store(running, 120, ids);
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void stopsTwoOptimizersThatASmallerIncrementMakesOverlap() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 200");
        SessionFactory down = open(east, "pooled", MISMATCH, "none");
        SessionFactory up = open(west, "pooled-lo", MISMATCH, "none");
        List<Long> ids = store(down, 60);
        store(up, 60, ids);
        numbers.execute("ALTER SEQUENCE local_seq INCREMENT BY 99");
        store(down, 60, ids);
        store(up, 60, ids);

        numbers.execute("ALTER SEQUENCE local_seq INCREMENT BY 50");
        assertRefused(() -> store(down, 60, ids), "pooled-lo 50");
        assertRefused(() -> store(up, 60, ids), "pooled 50");
        assertThat(ids).doesNotHaveDuplicates();
    }

    private static String comment() throws SQLException {
        return Sql.rows(numbers.url(), "SELECT comment FROM nextval.sequences").get(0);
    }

    private static String warningOfIncrement(int increment) throws SQLException {
        try (Connection connection = DriverManager.getConnection(numbers.url());
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SEQUENCE local_seq INCREMENT BY " + increment);
            return Objects.toString(statement.getWarnings(), "");
        }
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

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"'Orders', \"Orders \"", "NULL, \"\"", "'Old [optimizers: hilo 5]', \"Old \""})
    void aCommentKeepsTheRecord(String written, String text) throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 50");
        numbers.execute("ALTER SEQUENCE local_seq ADD OPTIMIZER 'pooled 50'");
        numbers.execute("COMMENT ON SEQUENCE local_seq IS " + written);
        assertThat(comment()).isEqualTo(text + "[optimizers: pooled 50]");
    }

    @Test
    void refusesAnAllocationSizeAboveTheIncrement() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq INCREMENT BY 10");
        assertRefused(() -> store(open(east, "pooled", MISMATCH, "log"), 1), "allocationSize = 10");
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

        assertRefused(() -> store(open(east, after), 1), REPLACE + "=" + before + " 50");
        ids.addAll(store(open(east, after, REPLACE, before + " 50"), 120));
        ids.addAll(store(open(east, after), 60));
        assertThat(ids).doesNotHaveDuplicates();
        assertRefused(() -> store(open(east, before), 1), PREFERRED + "=" + after);
    }

    @Test
    void anApplicationWithANodeInItsJvmRecreatesItsSequence() throws SQLException {
        String alone = east.replace("nextval.owner=false", "nextval.schema=alone");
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
        store(open(numbers.url(), "pooled", Orm.DDL, "create"), 1);
        assertRefused(() -> store(open(numbers.url(), "pooled-lo"), 1), PREFERRED + "=pooled");
        try (SessionFactory parts =
                Orm.build(Map.of(CONNECTION, west, PREFERRED, "pooled-lo"), Part.class)) {
            Part part = new Part();
            part.shelf = 1L;
            assertRefused(
                    () -> parts.inSession(session -> session.persist(part)), PREFERRED + "=pooled");
        }
    }

    @Test
    void keepsTheAnnotationAndHiloApart() throws SQLException {
        numbers.execute("CREATE SEQUENCE local_seq");
        assertThat(annotatedId()).isEqualTo(1);
        assertRefused(() -> store(open(east, "hilo"), 1), PREFERRED + "=none");

        numbers.execute("DROP SEQUENCE local_seq");
        numbers.execute("CREATE SEQUENCE local_seq");
        store(open(east, "hilo"), 1);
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
        store(factory, count, ids);
        return ids;
    }

    private static void store(SessionFactory factory, int count, List<Long> ids) {
        factory.inSession(
                session -> {
                    for (int i = 0; i < count; i++) {
                        LocalRow row = new LocalRow();
                        session.persist(row);
                        ids.add(row.id);
                    }
                });
    }
}
