package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.SequenceGenerator;

import org.hibernate.envers.RevisionNumber;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The ids that keep their order: by default, and in spite of a wildcard. */
@Timeout(120)
final class OrderedIdsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @Entity(name = "Strict")
    static class Strict {
        @Id
        @NextvalSequence(value = "local_seq", allocationSize = 1)
        @Nullable Long id;
    }

    @Entity(name = "Revision")
    static class Revision {
        @Id
        @RevisionNumber
        @NextvalSequence("local_seq")
        @Nullable Long id;
    }

    @Entity(name = "GeneratedStrict")
    static class GeneratedStrict {
        @Id
        @GeneratedValue(generator = "strict")
        @SequenceGenerator(name = "strict", sequenceName = "local_seq", allocationSize = 1)
        @Nullable Long id;
    }

    /** Envers' default revision entities inherit their number too. */
    @MappedSuperclass
    static class RevisionBase {
        @Id
        @RevisionNumber
        @GeneratedValue(generator = "revisions")
        @SequenceGenerator(name = "revisions", sequenceName = "local_seq")
        @Nullable Long id;
    }

    @Entity(name = "GeneratedRevision")
    static class GeneratedRevision extends RevisionBase {}

    @Entity(name = "Blocks")
    static class Blocks {
        @Id
        @NextvalSequence(value = "local_seq", allocationSize = 50)
        @Nullable Long id;
    }

    @Test
    @Tag("every-version")
    void theAnnotationsIdsFollowTheOrderOfAllInstancesByDefault() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        // Another timeout gives each instance its own client, as in a JVM of its own.
        List<Instance> both =
                List.of(
                        ids.start(Way.ANNOTATION, "reserveSequences=", "connectTimeout=9001"),
                        ids.start(Way.ANNOTATION, "reserveSequences=other"));
        List<Long> inserted = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            inserted.addAll(both.get(i % 2).insert(3));
        }
        assertThat(inserted).isEqualTo(LongStream.rangeClosed(1, 60).boxed().toList());
    }

    @Test
    @Tag("every-version")
    void hibernatesGeneratorHasOnlyItsAllocationByDefault() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        assertNothingIsDrawnAhead(Way.WRAPPING_URL, LocalRow::new, "reserveSequences=", 49);
    }

    @Test
    void anAllocationSizeGivesBlocksButNoReserve() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        assertNothingIsDrawnAhead(Way.ANNOTATION, Blocks::new, "reserveSequences=", 49);
        assertThat(ids.drawn() % 50).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void theStartSaysWhichSequencesHaveAReserve(Way way) throws SQLException {
        ids.create(way, "");
        ids.start(way, "reserveSequences=").read();
        ids.start(way, "reserveSequences=local_*,other").read();
        await().atMost(PATIENCE)
                .untilAsserted(
                        () ->
                                assertThat(ids.log)
                                        .filteredOn(line -> line.contains("a reserve of ids"))
                                        .satisfiesExactlyInAnyOrder(
                                                line -> assertThat(line).contains("no sequence"),
                                                line ->
                                                        assertThat(line)
                                                                .contains("local_*,other")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"reserveSequences=other", "reserveSequences=*_seq"})
    void aWildcardDoesNotOverrideAnAllocationSizeOfOne(String setting) throws SQLException {
        ids.create(Way.ANNOTATION, "");
        assertNothingIsDrawnAhead(Way.ANNOTATION, Strict::new, setting, 0);
        assertNothingIsDrawnAhead(Way.WRAPPING_URL, GeneratedStrict::new, setting, 0);
    }

    @Test
    void theExactNameGivesAReserveEvenWithAnAllocationSizeOfOne() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        Instance instance =
                ids.start(Way.ANNOTATION, List.of(Strict.class), "reserveSequences=local_seq");
        await().atMost(PATIENCE).until(() -> persist(instance, Strict::new) + 10 < ids.drawn());
    }

    @Test
    void revisionsOfTheAnnotationAreDrawnOneByOne() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        assertNothingIsDrawnAhead(Way.ANNOTATION, Revision::new, "reserveSequences=local_seq", 0);
    }

    @Test
    @Tag("every-version")
    void revisionsOfHibernatesGeneratorHaveOnlyTheirAllocation() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        assertNothingIsDrawnAhead(
                Way.WRAPPING_URL, GeneratedRevision::new, "reserveSequences=*", 49);
    }

    /**
     * With a lock around each draw, only one thread would reach the queue that combines requests.
     */
    @Test
    void strictIdsOfSeveralThreadsShareTheirRequests() throws Exception {
        ids.create(Way.ANNOTATION, "");
        Instance instance = ids.start(Way.ANNOTATION, List.of(Strict.class));
        Runnable insert =
                () -> instance.factory().inSession(session -> session.persist(new Strict()));
        insert.run();
        ids.relay().mode(Mode.BUSY);
        List<Thread> threads = Stream.generate(() -> new Thread(insert)).limit(3).toList();
        threads.forEach(Thread::start);

        await().atMost(PATIENCE)
                .until(() -> threads.stream().allMatch(OrderedIdsIT::isInTheDrawQueue));

        ids.relay().mode(Mode.PASS);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static boolean isInTheDrawQueue(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith(".DrawQueue"));
    }

    /** Keeps inserting for longer than a reserve takes to start. */
    private static void assertNothingIsDrawnAhead(
            Way way, Supplier<Object> row, String setting, int allowed) {
        Instance instance = ids.start(way, List.of(row.get().getClass()), setting);
        await().during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(5))
                .untilAsserted(
                        () -> {
                            long id = persist(instance, row);
                            assertThat(ids.drawn()).isBetween(id, id + allowed);
                        });
        ids.stop(instance);
    }

    /** Returns the last of 21 ids. */
    private static long persist(Instance instance, Supplier<Object> rows) {
        return instance.factory()
                .fromSession(
                        session -> {
                            Object row = rows.get();
                            for (int i = 0; i < 20; i++) {
                                session.persist(rows.get());
                            }
                            session.persist(row);
                            return (Long) session.getIdentifier(row);
                        });
    }
}
