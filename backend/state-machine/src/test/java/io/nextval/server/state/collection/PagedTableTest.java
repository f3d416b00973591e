package io.nextval.server.state.collection;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

class PagedTableTest {
    private record Taken(PagedTable.View<Long> view, List<Long> expected) {}

    @Property(tries = 300)
    @Tag("thorough")
    void matchesATreeMapAndKeepsViewsUnchanged(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        PagedTable<Long> table = new PagedTable<>();
        TreeMap<Long, Long> tree = new TreeMap<>();
        List<Taken> views = new ArrayList<>();
        long keys = 1L + random.nextInt(5_000);
        int removing = 1 + random.nextInt(9);
        for (long i = 0; i < 6_000; i++) {
            // Some phases remove many keys, so that pages merge and the last page is removed.
            boolean removes = random.nextInt(10) < (i / 1_500 % 2 == 0 ? 2 : removing);
            long key = random.nextInt(3) == 0 ? i : random.nextLong(keys);
            if (removes) {
                Long gone = tree.isEmpty() ? null : tree.ceilingKey(key);
                key = gone == null ? key : gone;
                assertThat(table.remove(key)).isEqualTo(tree.remove(key) != null);
            } else {
                assertThat(table.put(key, i)).isEqualTo(tree.put(key, i) != null);
            }
            if (random.nextInt(500) == 0) {
                views.add(new Taken(table.view(), List.copyOf(tree.values())));
                views.add(
                        new Taken(
                                table.view(key), List.copyOf(tree.subMap(key, key + 1).values())));
            }
        }
        views.add(new Taken(table.look(), List.copyOf(tree.values())));
        assertThat(table.size()).isEqualTo(tree.size());
        for (Taken taken : views) {
            assertThat(taken.view()).containsExactlyElementsOf(taken.expected());
            assertThat(taken.view().size()).isEqualTo(taken.expected().size());
        }
    }
}
