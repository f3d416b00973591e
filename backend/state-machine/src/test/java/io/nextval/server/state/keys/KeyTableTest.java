package io.nextval.server.state.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.value.KeyId;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

@Tag("thorough")
class KeyTableTest {
    private static final Comparator<KeyId> ORDER =
            (a, b) -> {
                int high = Long.compareUnsigned(a.high(), b.high());
                return high != 0 ? high : Long.compareUnsigned(a.low(), b.low());
            };

    private record Entry(KeyId id, long value, long mark) {}

    private record Taken(KeyTable.View view, List<Entry> expected) {}

    /** Ids in few segments, which makes those long. Some differ only in the last bits. */
    private static KeyId id(SplittableRandom random, int spread) {
        KeyId id = KeyId.hash("key " + random.nextInt(spread));
        return new KeyId(
                (id.high() >>> 10 & ~0xFFL) | (random.nextInt(4) == 0 ? 1 : 0), id.low() & 3);
    }

    @Property(tries = 300)
    void matchesATreeMapAndKeepsViewsUnchanged(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        KeyTable table = new KeyTable();
        TreeMap<KeyId, Entry> tree = new TreeMap<>(ORDER);
        List<Taken> views = new ArrayList<>();
        int spread = 1 + random.nextInt(5_000);
        for (int i = 0; i < 4_000; i++) {
            KeyId id = id(random, spread);
            int action = random.nextInt(1_000);
            if (action < 990 && random.nextInt(10) < (i / 1_000 % 2 == 0 ? 1 : 9)) {
                KeyId gone = Objects.requireNonNullElse(tree.ceilingKey(id), id);
                table.remove(gone);
                tree.remove(gone);
            } else if (action < 990) {
                Entry entry = new Entry(id, i, random.nextInt(50));
                table.put(id.high(), id.low(), entry.value(), entry.mark());
                tree.put(id, entry);
            } else if (action < 994) {
                int segment = (int) (id.high() >>> 52);
                long below = random.nextInt(60);
                table.sweep(segment, (high, low, value, mark) -> mark < below);
                tree.values().removeIf(e -> e.id().high() >>> 52 == segment && e.mark() < below);
            } else if (action < 997) {
                views.add(new Taken(table.view(), List.copyOf(tree.values())));
            } else if (!views.isEmpty()) {
                check(views.remove(random.nextInt(views.size())));
            }
            Entry known = tree.get(id(random, spread));
            KeyTable.Kept found = known == null ? null : table.find(known.id());
            assertThat(found)
                    .isEqualTo(
                            known == null ? null : new KeyTable.Kept(known.value(), known.mark()));
        }
        views.add(new Taken(table.view(), List.copyOf(tree.values())));
        views.forEach(KeyTableTest::check);
        assertThat(table.size()).isEqualTo(tree.size());
        assertThat(table.find(new KeyId(-1, -1))).isNull();
    }

    private static void check(Taken taken) {
        assertThat(taken.view().size()).isEqualTo(taken.expected().size());
        List<Entry> read = new ArrayList<>();
        taken.view()
                .read(
                        (high, low, value, mark) ->
                                read.add(new Entry(new KeyId(high, low), value, mark)));
        assertThat(read).isEqualTo(taken.expected());
    }

    @Property(tries = 50)
    void anIdConvertsBackToItsHashAndDiffersPerHistory(@ForAll String key, @ForAll int history) {
        KeyId hash = KeyId.hash(key);

        assertThat(hash.in(history).in(history)).isEqualTo(hash);
        assertThat(hash.in(history)).isNotEqualTo(hash.in(history + 1));
    }
}
