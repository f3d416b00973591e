package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.state.value.Answer;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Replicas of one history have equal answers and snapshots, and keep the guarantees to clients. */
@Tag("thorough")
@Tag("nightly")
class ReplicaTest {
    private static long retries;
    private static long grants;
    private static long noMemory;
    private static long helds;
    private static long ended;
    private static long sameNumbers;

    @Property(tries = 1_500)
    void replicasOfASequencerGroupAgreeAndKeepTheirPromises(@ForAll long seed) {
        replay(1, seed);
    }

    @Property(tries = 300)
    void replicasOfTheCatalogGroupAgree(@ForAll long seed) {
        replay(GroupState.CATALOG_GROUP, seed);
    }

    /** A restored replica computes the same memory use that the leader counted incrementally. */
    @Property(tries = 400)
    void replicasAgreeOnTheirMemoryUseUnderSmallBudgets(
            @ForAll long seed, @ForAll boolean catalog) {
        RandomHistory history = new RandomHistory(seed, catalog).withBudgets();
        GroupState leader = GroupState.empty(catalog ? GroupState.CATALOG_GROUP : 1);
        for (int entry = 0; entry < 60; entry++) {
            GroupState restored = GroupState.restore(leader.snapshot());
            assertThat(restored.memory().usage()).isEqualTo(leader.memory().usage());
            assertThat(restored.memory().dataBytes())
                    .isEqualTo(leader.memory().usage().dataBytes());
            Batch batch = history.nextBatch();
            List<Answer> answers = leader.apply(batch);
            history.answered(batch, answers);
            assertThat(restored.apply(decode(BatchCodec.encode(batch)))).isEqualTo(answers);
            assertThat(restored.snapshot()).isEqualTo(leader.snapshot());
            noMemory +=
                    answers.stream()
                            .filter(a -> Requests.messageOf(a).contains("memory budget"))
                            .count();
        }
    }

    /** A history in which nothing happens would prove nothing. */
    @AfterContainer
    static void hadSomethingToCheck() {
        assertThat(retries).isGreaterThan(5_000);
        assertThat(grants).isGreaterThan(5_000);
        assertThat(noMemory).isGreaterThan(100);
        assertThat(helds).isGreaterThan(50);
        assertThat(ended).isGreaterThan(30);
        assertThat(sameNumbers).isGreaterThan(100);
    }

    private static void replay(int group, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        RandomHistory history = new RandomHistory(seed, group == GroupState.CATALOG_GROUP);
        ClientModel model = new ClientModel();
        GroupState leader = GroupState.empty(group);
        GroupState follower = GroupState.empty(group);
        GroupState restarting = GroupState.empty(group);
        List<byte[]> log = new ArrayList<>();
        for (int entry = 0; entry < 60; entry++) {
            Batch batch = history.nextBatch();
            byte[] bytes = BatchCodec.encode(batch);
            log.add(bytes);
            List<Answer> answers = leader.apply(batch);
            history.answered(batch, answers);
            model.check(batch, answers, leader);

            assertThat(follower.apply(decode(bytes))).isEqualTo(answers);
            if (random.nextInt(5) == 0) {
                byte[] snapshot = restarting.snapshot();
                restarting = GroupState.restore(snapshot);
                assertThat(restarting.snapshot()).isEqualTo(snapshot);
            }
            assertThat(restarting.apply(decode(bytes))).isEqualTo(answers);
        }
        assertThat(follower.snapshot()).isEqualTo(leader.snapshot());
        assertThat(restarting.snapshot()).isEqualTo(leader.snapshot());

        GroupState late = GroupState.empty(group);
        for (byte[] bytes : log) {
            late.apply(decode(bytes));
        }
        assertThat(late.snapshot()).isEqualTo(leader.snapshot());
        retries += model.retries;
        grants += model.grants;
        helds += model.helds;
        ended += model.ended;
        sameNumbers += model.sameNumbers;
    }

    private static Batch decode(byte[] entry) {
        return BatchCodec.decode(ByteBuffer.wrap(entry));
    }
}
