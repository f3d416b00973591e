package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.reserve.IdReserves;
import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;
import io.nextval.testkit.Reserves;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

/** What the reserve of ids holds, what it wastes, and when it is discarded. */
@Timeout(120)
final class ReserveIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @ParameterizedTest
    @EnumSource
    @Tag("every-version")
    void servesAsManyIdsWithoutTheClusterAsItHasUsed(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way);
        List<Long> all = fillForOutage(ids, instance, 2_000);

        ids.relay().mode(Mode.CUT);
        all.addAll(instance.insert(1_500));

        assertThat(all).isSorted().doesNotHaveDuplicates();
    }

    /** The pause outlasts the second for which a client stays open without a connection. */
    @Test
    void aPoolWithoutConnectionsKeepsItsReserve() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        Instance instance = ids.start(Way.WRAPPING_URL, "retryTimeout=5000");
        instance.pool().getHikariConfigMXBean().setMinimumIdle(0);
        List<Long> all = fillForOutage(ids, instance, 300);

        instance.pool().getHikariPoolMXBean().softEvictConnections();
        await("a pause").pollDelay(Duration.ofSeconds(3)).atMost(PATIENCE).until(() -> true);
        ids.relay().mode(Mode.CUT);
        all.addAll(instance.insert(200));

        assertThat(all).isSorted().doesNotHaveDuplicates();
    }

    /** The pause outlasts the lease of a block of CACHE, which is 10 seconds. */
    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void reservedIdsDoNotExpireDuringAnOutage(Way way) throws SQLException {
        ids.create(way, "CACHE 1000");
        Instance instance = ids.start(way, "retryTimeout=5000");
        List<Long> all = fillForOutage(ids, instance, 300);

        ids.relay().mode(Mode.CUT);
        await("a pause").pollDelay(Duration.ofSeconds(11)).atMost(PATIENCE).until(() -> true);
        all.addAll(instance.insert(200));

        assertThat(all).isSorted().doesNotHaveDuplicates();
    }

    /** Each instance uses a random number of ids, and the next one has a new client. */
    @ParameterizedTest
    @CsvSource({"ANNOTATION, 5", "ANNOTATION, 2000", "WRAPPING_URL, 5", "WRAPPING_URL, 2000"})
    void anInstanceWastesNoMoreThanItHasUsedPlusThreeAllocations(Way way, int rowsMax)
            throws SQLException {
        ids.create(way, "CACHE 1000");
        Random random = new Random(Seed.next("restarts"));
        int instances = Integer.getInteger("reserve.restarts", 3);
        long start = ids.drawn();
        long used = 0;
        for (int i = 0; i < instances; i++) {
            long before = ids.drawn();
            int rows = 1 + random.nextInt(rowsMax);
            Instance instance = ids.start(way);
            instance.insert(rows);
            ids.stop(instance);
            assertThat(ids.drawn() - before - rows)
                    .isLessThanOrEqualTo(rows + (way == Way.ANNOTATION ? 50 : 150));
            used += rows;
        }
        System.out.printf(
                "%s: %d instances used %d ids and wasted %d%n",
                way, instances, used, ids.drawn() - start - used);
    }

    @ParameterizedTest
    @EnumSource
    void anApplicationThatOnlyReadsDrawsNothing(Way way) throws SQLException {
        ids.create(way, "");
        ids.start(way, Orm.DDL + "=validate").read();
        assertThat(ids.drawn()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "ANNOTATION, '', reserveTime=0, 1000",
        "WRAPPING_URL, '', reserveTime=0, 1001",
        "ANNOTATION, '', reserveMax=200, 1200",
        "WRAPPING_URL, '', reserveMax=200, 1201",
        "ANNOTATION, MAXVALUE 9000, reserveTime=900, 1000",
        "ANNOTATION, WITH ACCOUNTS, reserveTime=900, 1000",
        "WRAPPING_URL, WITH ACCOUNTS, reserveTime=900, 1001",
        "ANNOTATION, FORMAT 'A{N}', reserveTime=900, 1000",
        "ANNOTATION, CYCLE, reserveTime=900, 1000"
    })
    void drawsNoFurtherAheadThanTheSettingsAndTheSequenceAllow(
            Way way, String options, String setting, long most) throws SQLException {
        ids.create(way, options);
        Instance instance = ids.start(way, setting);
        for (int i = 0; i < 20; i++) {
            instance.insert(50);
        }
        assertThat(ids.drawn()).isBetween(1_000L, most);
    }

    @Test
    void aSequenceWithKeysGetsNoReserve() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        ids.cluster().one("SELECT number_for('local_seq', 'a key')");
        Instance instance = ids.start(Way.ANNOTATION);
        for (int i = 0; i < 20; i++) {
            instance.insert(50);
        }
        assertThat(ids.drawn()).isEqualTo(1_001);
    }

    /** The short window stands for the 15 minutes of the default. */
    @ParameterizedTest
    @EnumSource
    void shrinksAfterABulkJob(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way, "reserveTime=3");
        // How many ids three seconds take depends on the machine.
        await().atMost(PATIENCE)
                .until(() -> Collections.max(instance.insert(5_000)) + 5_000 < ids.drawn());
        long reserved = ids.drawn();

        List<Long> later = new ArrayList<>();
        await().atMost(PATIENCE)
                .until(
                        () ->
                                later.addAll(instance.insert(5))
                                        && later.get(later.size() - 1) > reserved);

        assertThat(later).isSorted().hasSizeLessThan(3_000);
        System.out.printf(
                "%s: a bulk job used %d ids and wasted %d%n",
                way, later.get(0) - 1, reserved - later.get(0) + 1 - later.size());
    }

    @Test
    void aDiscardedReserveStartsSmall() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        Instance instance = ids.start(Way.ANNOTATION);
        String sameClient = "jdbc:nextval://127.0.0.1:" + ids.relay().port() + "/public";
        for (int i = 0; i < 10; i++) {
            fill(instance, 500);
            Sql.rows(sameClient, "SELECT advance('local_seq', 1)");
        }
        long before = ids.drawn();

        instance.insert(1);

        await().during(Duration.ofSeconds(2))
                .atMost(PATIENCE)
                .until(() -> ids.drawn() - before <= 100);
    }

    /** The procedures that move a sequence forward, while two instances hold reserves. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    ANNOTATION   | SELECT advance('local_seq', 1000000)
                    WRAPPING_URL | SELECT advance('local_seq', 1000000)
                    ANNOTATION   | ALTER SEQUENCE local_seq RESTART WITH 1000000
                    ANNOTATION   | ALTER SEQUENCE local_seq INCREMENT BY 7
                    WRAPPING_URL | ALTER SEQUENCE local_seq INCREMENT BY 100
                    WRAPPING_URL | ALTER SEQUENCE local_seq MAXVALUE 20000
                    """)
    void noIdRepeatsWhenTheSequenceMovesForward(Way way, String statement) throws SQLException {
        ids.create(way, "");
        Instance one = ids.start(way);
        Instance other = ids.start(way, "connectTimeout=2001");
        List<Long> all = fill(one, 500);
        all.addAll(fill(other, 500));

        ids.cluster().execute(statement);
        for (int i = 0; i < 10; i++) {
            all.addAll(one.insert(200));
            all.addAll(other.insert(200));
        }

        assertThat(all).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "ANNOTATION, false",
        "ANNOTATION, true",
        "WRAPPING_URL, false",
        "WRAPPING_URL, true"
    })
    void theNextRefillDiscardsTheIdsOfASequenceThatWasMovedBackOrReplaced(Way way, boolean replaced)
            throws SQLException {
        ids.create(way, "START WITH 1000001");
        Instance instance = ids.start(way);
        fill(instance, 2_000);
        long reserved = ids.drawn();

        ids.cluster()
                .execute(
                        replaced
                                ? "DROP SEQUENCE local_seq; CREATE SEQUENCE local_seq START WITH 2000001 INCREMENT BY "
                                        + way.increment
                                : "ALTER SEQUENCE local_seq RESTART WITH 101");
        List<Long> later = new ArrayList<>();
        await().atMost(PATIENCE)
                .until(
                        () ->
                                later.addAll(instance.insert(20))
                                        && Math.abs(later.get(later.size() - 1) - reserved)
                                                > 500_000);

        assertThat(later).doesNotContain(reserved);
        assertThat(instance.insert(3_000)).noneMatch(id -> Math.abs(id - reserved) < 500_000);
        assertThat(ids.log).anyMatch(line -> line.contains("discarded"));
    }

    /** The driver repeats the claim every ten minutes, and each instance sends it too. */
    @Test
    void aClaimDoesNotCountAsAChangeOfTheSequence() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        fill(ids.start(Way.WRAPPING_URL), 500);
        long epoch = ids.cluster().one("SELECT epoch FROM nextval.sequences");

        ids.start(Way.WRAPPING_URL).insert(1);
        assertThat(ids.cluster().one("SELECT epoch FROM nextval.sequences")).isEqualTo(epoch);
        assertThat(ids.log).noneMatch(line -> line.contains("discarded"));

        ids.cluster().execute("SELECT advance('local_seq', 1000000)");
        assertThat(ids.cluster().one("SELECT epoch FROM nextval.sequences")).isNotEqualTo(epoch);
    }

    @Test
    void theReserveOutlastsThePoolsConnections() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        Instance instance = ids.start(Way.WRAPPING_URL);
        List<Long> before = fill(instance, 1_000);

        try (Connection unused = instance.pool().getConnection();
                Connection last = instance.pool().getConnection()) {
            instance.pool().evictConnection(unused);
            assertThat(last.isValid(5)).isTrue();
        }
        // A client without a connection is closed after a second.
        await().during(Duration.ofSeconds(2))
                .atMost(PATIENCE)
                .until(() -> IdReserves.shortestSeconds() > 0);

        assertThat(instance.insert(200))
                .isSorted()
                .startsWith(before.get(before.size() - 1) + 1)
                .endsWith(before.get(before.size() - 1) + 200);
    }

    @Entity(name = "Forgotten")
    static class Forgotten {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "Counted")
    static class Counted {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;
    }

    @Test
    @Tag("every-version")
    void theStartNamesTheGlobalSequencesAndWarnsOfTheOthers() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        ids.start(Way.WRAPPING_URL, List.of(LocalRow.class, Forgotten.class, Counted.class));

        assertThat(ids.log)
                .anyMatch(line -> line.matches("WARNING .* IDENTITY, .*: \\S+Counted\\. .*"))
                .anyMatch(line -> line.matches("INFO .* are global.*: local_seq"))
                .anyMatch(line -> line.matches("WARNING .* does not list .*: Forgotten_SEQ\\. .*"));
    }

    /** After an import, the database's copy has a cap, so its draws would fail some day. */
    @Test
    void theStartWarnsOfAnUnlistedSequenceThatTheClusterHasToo() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        ids.cluster().execute("CREATE SEQUENCE forgotten_seq INCREMENT BY 50 START WITH 10001");
        ids.sql("CREATE SEQUENCE forgotten_seq INCREMENT BY 50 MAXVALUE 9900");
        try {
            ids.start(Way.WRAPPING_URL, List.of(LocalRow.class, Forgotten.class));

            assertThat(ids.log)
                    .anyMatch(
                            line ->
                                    line.matches(
                                            "WARNING .* does not list .*: Forgotten_SEQ\\. .*"));
        } finally {
            ids.cluster().execute("DROP SEQUENCE forgotten_seq");
            ids.sql("DROP SEQUENCE forgotten_seq");
        }
    }

    /** Fills the reserve, and waits until the driver holds three quarters of {@code count} ids. */
    static List<Long> fillForOutage(GlobalIds ids, Instance instance, int count)
            throws SQLException {
        List<Long> used = fill(ids, instance, count);
        Callable<Long> use =
                () -> {
                    used.addAll(instance.insert(10));
                    return used.get(used.size() - 1);
                };
        await().atMost(PATIENCE).until(Reserves.hold(count * 3L / 4, use, ids::drawn));
        return used;
    }

    /** Uses {@code count} ids, and then more until the driver has drawn nearly as many ahead. */
    private static List<Long> fill(GlobalIds ids, Instance instance, int count)
            throws SQLException {
        long before = ids.drawn();
        List<Long> used = instance.insert(count);
        await().atMost(PATIENCE)
                .until(
                        () -> {
                            used.addAll(instance.insert(10));
                            return ids.drawn() - Math.max(before, used.get(0)) > 1.8 * used.size();
                        });
        return used;
    }

    private static List<Long> fill(Instance instance, int count) throws SQLException {
        return fill(ids, instance, count);
    }
}
