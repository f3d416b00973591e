package io.nextval.server.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Map;
import java.util.Set;

@Timeout(60)
class SmallestHeapTest {
    private static final Set<String> BOTH = Set.of("a", "b");

    private final SmallestHeap heap = new SmallestHeap(1_000, 60);

    @Test
    void aSilentNodeCountsForTheGracePeriodOnly() {
        assertThat(heap.update(BOTH, Map.of("a", 900L, "b", 200L), 0, 0)).isEqualTo(200);
        assertThat(heap.update(BOTH, Map.of("a", 900L), 200, 10)).isEqualTo(200);
        assertThat(heap.update(BOTH, Map.of("a", 900L), 200, 69)).isEqualTo(200);
        assertThat(heap.update(BOTH, Map.of("a", 900L), 200, 70)).isEqualTo(900);
        assertThat(heap.update(BOTH, Map.of("a", 900L, "b", 300L), 900, 71)).isEqualTo(300);
    }

    @Test
    void aNewLeaderKeepsTheLoggedHeapForANodeThatItNeverHeardButLowersAtOnce() {
        assertThat(heap.update(BOTH, Map.of("a", 900L), 200, 0)).isEqualTo(200);
        assertThat(heap.update(BOTH, Map.of("a", 100L), 200, 1)).isEqualTo(100);
    }

    @Test
    void aSilentNodeDoesNotPreventTheFirstBudget() {
        assertThat(heap.update(BOTH, Map.of("a", 900L), 0, 0)).isEqualTo(900);
    }

    @Test
    void nodesCountFromJoiningUntilTheirRemoval() {
        assertThat(heap.update(Set.of("a"), Map.of("a", 900L), 0, 0)).isEqualTo(900);
        assertThat(heap.update(BOTH, Map.of("a", 900L, "b", 200L), 900, 1)).isEqualTo(200);
        assertThat(heap.update(Set.of("a"), Map.of("a", 900L, "b", 200L), 200, 2)).isEqualTo(900);
    }
}
