package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** An application whose reserve runs out during an outage, or that starts during one. */
@Timeout(180)
final class OutageIT {
    private static final Duration PATIENCE = Duration.ofSeconds(35);

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdown();
    }

    @ParameterizedTest
    @EnumSource
    void threeInsertsWaitReadsGoOnAndInsertsResume(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way);
        List<Long> all = ReserveIT.fillForOutage(ids, instance, 2_000);

        ids.relay().mode(Mode.CUT);
        await().atMost(PATIENCE)
                .until(
                        () ->
                                all.addAll(instance.insert(5))
                                        && logged(
                                                "WARNING .* is unavailable, and .* lasts about .*"));
        CompletableFuture<List<Long>> job = insert(instance, 5_000);
        await().atMost(PATIENCE).until(() -> logged("WARNING .* keep waiting.*"));
        List<CompletableFuture<List<Long>>> requests = inserts(instance, 30);
        await().atMost(PATIENCE)
                .until(() -> requests.stream().filter(each -> !each.isDone()).count() == 2);

        assertThat(ids.log).anyMatch(line -> line.matches("WARNING .* run low.*"));
        assertThat(job).isNotDone();
        assertThat(instance.pool().getHikariPoolMXBean().getActiveConnections()).isEqualTo(3);
        instance.read();
        assertThat(Messages.of(catchThrowable(() -> instance.insert(1))))
                .contains("Nextval", "fails at once");

        ids.relay().mode(Mode.PASS);
        all.addAll(job.join());
        requests.forEach(each -> all.addAll(each.exceptionally(e -> List.of()).join()));
        assertThat(requests).filteredOn(each -> !each.isCompletedExceptionally()).hasSize(2);
        inserts(instance, 30).forEach(each -> all.addAll(each.join()));
        assertThat(all).doesNotHaveDuplicates();
        assertThat(ids.log).anyMatch(line -> line.matches("INFO .* is back after .*"));
    }

    /** As long as the restart of a single node. */
    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void allInsertsOutlastAShortOutage(Way way) throws SQLException {
        Instance instance = withoutIdsLeft(way, "reserveTime=0");

        List<CompletableFuture<List<Long>>> requests = inserts(instance, 10);
        await().during(Duration.ofSeconds(12))
                .atMost(PATIENCE)
                .until(() -> requests.stream().noneMatch(CompletableFuture::isDone));

        ids.relay().mode(Mode.PASS);
        requests.forEach(CompletableFuture::join);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void failedRefillsCountTowardsTheTwentySeconds(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way);
        ReserveIT.fillForOutage(ids, instance, 500);
        ids.relay().mode(Mode.CUT);
        await("refills that have failed for five seconds")
                .atMost(PATIENCE)
                .until(
                        () -> {
                            instance.insert(2);
                            return logged("WARNING .* is unavailable, and .* lasts about .*");
                        });
        await("the rest of the twenty seconds")
                .pollDelay(Duration.ofSeconds(16))
                .atMost(PATIENCE)
                .until(() -> true);

        List<CompletableFuture<List<Long>>> requests =
                Stream.generate(() -> insert(instance, 1_000)).limit(10).toList();
        Timeouts.awaitWithin(Duration.ofSeconds(10), "a free pool")
                .until(() -> requests.stream().filter(each -> !each.isDone()).count() <= 3);

        ids.relay().mode(Mode.PASS);
        await().atMost(PATIENCE).until(() -> requests.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    @Tag("nightly")
    void theTimeoutOfOneTransactionFailsNoOtherInsert() throws SQLException {
        Instance instance = withoutIdsLeft(Way.WRAPPING_URL, "reserveTime=0");
        CompletableFuture<Void> impatient =
                CompletableFuture.runAsync(
                        () ->
                                instance.factory()
                                        .inSession(
                                                session -> {
                                                    session.getTransaction().setTimeout(3);
                                                    session.beginTransaction();
                                                    try {
                                                        session.persist(new LocalRow());
                                                    } finally {
                                                        session.getTransaction().rollback();
                                                    }
                                                }),
                        threads);
        await().during(Duration.ofSeconds(1)).atMost(PATIENCE).until(() -> !impatient.isDone());
        List<CompletableFuture<List<Long>>> others = inserts(instance, 7);
        await().atMost(PATIENCE).until(impatient::isCompletedExceptionally);

        ids.relay().mode(Mode.PASS);
        others.forEach(CompletableFuture::join);
    }

    /** Hibernate takes its connection at the draw, under the optimizer's lock. */
    @Test
    @Tag("nightly")
    void aWaitForTheApplicationsPoolIsNoOutage() throws SQLException {
        ids.create(Way.WRAPPING_URL, "START WITH 101");
        Instance instance = ids.start(Way.WRAPPING_URL, "retryTimeout=5000");
        instance.insert(50);
        List<Connection> all = new ArrayList<>();
        while (all.size() < instance.pool().getMaximumPoolSize()) {
            all.add(instance.pool().getConnection());
        }

        Runnable persist =
                () -> instance.factory().inSession(session -> session.persist(new LocalRow()));
        List<CompletableFuture<Void>> requests =
                Stream.generate(() -> CompletableFuture.runAsync(persist, threads))
                        .limit(12)
                        .toList();
        await().during(Duration.ofSeconds(22))
                .atMost(PATIENCE)
                .until(() -> requests.stream().noneMatch(CompletableFuture::isDone));

        for (Connection connection : all) {
            connection.close();
        }
        requests.forEach(CompletableFuture::join);
    }

    /** No refill has warned of this outage, so the pool is full for twenty seconds. */
    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void waitersAreReleasedAfterTwentySeconds(Way way) throws SQLException {
        Instance instance = withoutIdsLeft(way, "reserveTime=0");

        List<CompletableFuture<List<Long>>> requests = inserts(instance, 10);
        await().atMost(PATIENCE)
                .until(() -> requests.stream().filter(each -> !each.isDone()).count() <= 3);

        instance.read();
        ids.relay().mode(Mode.PASS);
        await().atMost(PATIENCE).until(() -> requests.stream().allMatch(CompletableFuture::isDone));
        assertThat(requests).filteredOn(each -> !each.isCompletedExceptionally()).hasSize(3);
    }

    /** The settings are the defaults, and each of the inserts needs more than the whole reserve. */
    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void insertsThatOutrunASmallReserveLeaveThePoolToReads(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way);
        instance.insert(1);
        ids.relay().mode(Mode.CUT);

        List<CompletableFuture<List<Long>>> requests =
                Stream.generate(() -> insert(instance, 500)).limit(10).toList();
        await("inserts that release their connections")
                .atMost(PATIENCE)
                .until(() -> requests.stream().filter(each -> !each.isDone()).count() <= 3);
        instance.read();

        ids.relay().mode(Mode.PASS);
        await().atMost(PATIENCE).until(() -> requests.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    @Tag("nightly")
    void aLaterBurstDoesNotWaitTwentySecondsAgain() throws SQLException {
        Instance instance = withoutIdsLeft(Way.ANNOTATION, "reserveTime=0", "retryTimeout=21000");
        assertThatThrownBy(() -> instance.insert(1)).hasStackTraceContaining("Nextval");
        await("a pause")
                .during(Duration.ofSeconds(11))
                .atMost(PATIENCE)
                .until(() -> instance.pool().getHikariPoolMXBean().getActiveConnections() == 0);

        long start = System.nanoTime();
        List<CompletableFuture<List<Long>>> requests = inserts(instance, 10);
        await().atMost(PATIENCE)
                .until(() -> requests.stream().filter(each -> !each.isDone()).count() <= 3);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(5));
        ids.relay().mode(Mode.PASS);
        await().atMost(PATIENCE).until(() -> requests.stream().allMatch(CompletableFuture::isDone));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void allWaitIfTheUserHasTurnedFailingFastOff(Way way) throws SQLException {
        Instance instance = withoutIdsLeft(way, "reserveTime=0", "failFastAfter=0");

        List<CompletableFuture<List<Long>>> requests = inserts(instance, 10);
        await().during(Duration.ofSeconds(22))
                .atMost(PATIENCE)
                .until(() -> requests.stream().noneMatch(CompletableFuture::isDone));

        ids.relay().mode(Mode.PASS);
        requests.forEach(CompletableFuture::join);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("every-version")
    void timeoutsDoNotAddUp(Way way) throws SQLException {
        Instance instance = withoutIdsLeft(way, "reserveTime=0", "retryTimeout=2000");

        long start = System.nanoTime();
        for (CompletableFuture<List<Long>> request : inserts(instance, 10)) {
            assertThat(Messages.of(catchThrowable(request::join))).contains("Nextval");
        }

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(8));
    }

    @ParameterizedTest
    @CsvSource({
        "ANNOTATION, validate",
        "ANNOTATION, update",
        "WRAPPING_URL, none",
        "WRAPPING_URL, validate",
        "WRAPPING_URL, update"
    })
    @Tag("every-version")
    void startsAndReadsWhileTheClusterIsDown(Way way, String action) throws SQLException {
        ids.create(way, "START WITH 101");
        ids.relay().mode(Mode.CUT);

        Instance instance = ids.start(way, Orm.DDL + "=" + action);
        instance.read();

        ids.relay().mode(Mode.PASS);
        assertThat(instance.insert(1)).containsExactly(way == Way.ANNOTATION ? 101L : 52L);
    }

    @Test
    void aPostponedValidationFailsTheFirstIdUntilTheSequenceExists() throws SQLException {
        ids.relay().mode(Mode.CUT);
        Instance instance = ids.start(Way.ANNOTATION, Orm.DDL + "=validate");
        ids.relay().mode(Mode.PASS);

        assertThatThrownBy(() -> instance.insert(1))
                .hasStackTraceContaining("missing sequence [local_seq]");
        ids.create(Way.ANNOTATION, "");
        assertThat(instance.insert(1)).containsExactly(1L);
    }

    @Test
    void aPostponedCreationStartsAfterTheRows() throws SQLException {
        ids.sql("INSERT INTO Annotated VALUES (41)");
        ids.relay().mode(Mode.CUT);
        Instance instance = ids.start(Way.ANNOTATION, Orm.DDL + "=update");
        ids.relay().mode(Mode.PASS);

        assertThat(instance.insert(1)).containsExactly(42L);
    }

    @Test
    void anIncrementThatTheStartCouldNotCheckFailsTheFirstId() throws SQLException {
        ids.cluster().execute("CREATE SEQUENCE local_seq INCREMENT BY 10");
        ids.relay().mode(Mode.CUT);
        Instance instance = ids.start(Way.WRAPPING_URL, Orm.DDL + "=validate");
        ids.relay().mode(Mode.PASS);

        assertThatThrownBy(() -> instance.insert(1)).hasStackTraceContaining("allocationSize = 10");
    }

    /** Hibernate would keep the allocation size of 50, and every insert would fail. */
    @Test
    @Tag("every-version")
    void aStartThatMustAdoptTheIncrementNeedsTheCluster() throws SQLException {
        String fix = "hibernate.id.sequence.increment_size_mismatch_strategy=fix";
        ids.cluster().execute("CREATE SEQUENCE local_seq START WITH 1000");
        ids.relay().mode(Mode.CUT);
        assertThatThrownBy(() -> ids.start(Way.WRAPPING_URL, fix))
                .hasStackTraceContaining("could not read the increment of sequence local_seq");

        ids.relay().mode(Mode.PASS);
        assertThat(ids.start(Way.WRAPPING_URL, fix).insert(2)).containsExactly(1000L, 1001L);
    }

    @Test
    @Tag("nightly")
    void threadsThatWaitForALocalSequenceAreLeftAlone() throws Exception {
        ids.sql("CREATE SEQUENCE IF NOT EXISTS forgotten_seq INCREMENT BY 50");
        Instance instance = ids.start(Way.WRAPPING_URL, List.of(ReserveIT.Forgotten.class));
        Runnable insert =
                () ->
                        instance.factory()
                                .inSession(session -> session.persist(new ReserveIT.Forgotten()));
        List<CompletableFuture<Void>> requests;
        try (Connection migration = instance.pool().getConnection();
                Statement statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute("ALTER SEQUENCE forgotten_seq INCREMENT BY 50");
            requests =
                    Stream.generate(() -> CompletableFuture.runAsync(insert, threads))
                            .limit(8)
                            .toList();
            await().during(Duration.ofSeconds(22))
                    .atMost(PATIENCE)
                    .until(() -> requests.stream().noneMatch(CompletableFuture::isDone));
        }
        requests.forEach(CompletableFuture::join);
    }

    private Instance withoutIdsLeft(Way way, String... settings) throws SQLException {
        ids.create(way, "START WITH 101");
        Instance instance = ids.start(way, settings);
        instance.insert(50);
        ids.relay().mode(Mode.CUT);
        return instance;
    }

    private static boolean logged(String pattern) {
        return ids.log.stream().anyMatch(line -> line.matches(pattern));
    }

    private CompletableFuture<List<Long>> insert(Instance instance, int rows) {
        return CompletableFuture.supplyAsync(() -> instance.insert(rows), threads);
    }

    private List<CompletableFuture<List<Long>>> inserts(Instance instance, int count) {
        return Stream.generate(() -> insert(instance, 1)).limit(count).toList();
    }
}
