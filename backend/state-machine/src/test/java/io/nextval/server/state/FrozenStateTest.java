package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A snapshot contains the state at the entry where it began, however many entries are applied
 * before it is written.
 */
@Tag("thorough")
@Tag("nightly")
class FrozenStateTest {
    private static final int ENTRIES = 80;
    private static long written;
    private static long changedMeanwhile;

    private record Begun(int entry, SnapshotWriter snapshot) {}

    @Property(tries = 1_000)
    void aSequencerSnapshotIgnoresEntriesAppliedAfterItBegan(@ForAll long seed) throws IOException {
        check(1, seed);
    }

    @Property(tries = 200)
    void aCatalogSnapshotIgnoresEntriesAppliedAfterItBegan(@ForAll long seed) throws IOException {
        check(GroupState.CATALOG_GROUP, seed);
    }

    /** The test proves nothing unless states change while snapshots are pending. */
    @AfterContainer
    static void hadSomethingToCheck() {
        assertThat(written).isGreaterThan(5_000);
        assertThat(changedMeanwhile).isGreaterThan(written / 2);
    }

    private static void check(int group, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        RandomHistory history = new RandomHistory(seed, group == GroupState.CATALOG_GROUP);
        GroupState state = GroupState.empty(group);
        GroupState replay = GroupState.empty(group);
        List<byte[]> expected = new ArrayList<>(List.of(replay.snapshot()));
        List<Begun> begun = new ArrayList<>();
        for (int entry = 1; entry <= ENTRIES; entry++) {
            Batch batch = history.nextBatch();
            byte[] bytes = BatchCodec.encode(batch);
            history.answered(batch, state.apply(batch));
            replay.apply(BatchCodec.decode(ByteBuffer.wrap(bytes)));
            // Restored from its bytes, so that the reference never has a pending snapshot.
            byte[] now = replay.snapshot();
            replay = GroupState.restore(now);
            expected.add(now);
            if (random.nextInt(6) == 0) {
                begun.add(new Begun(entry, state.beginSnapshot()));
            }
            if (!begun.isEmpty() && random.nextInt(8) == 0) {
                compare(begun.remove(random.nextInt(begun.size())), expected);
            }
        }
        for (Begun last : begun) {
            compare(last, expected);
        }
        assertThat(state.snapshot()).isEqualTo(expected.get(ENTRIES));
    }

    private static void compare(Begun begun, List<byte[]> expected) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long size = begun.snapshot().writeTo((piece, length) -> bytes.write(piece, 0, length));
        assertThat(size).isEqualTo(bytes.size());
        assertThat(bytes.toByteArray()).isEqualTo(expected.get(begun.entry()));
        written++;
        changedMeanwhile += expected.size() - 1 > begun.entry() ? 1 : 0;
    }
}
