package io.nextval.server.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.memory.BudgetShares.Share;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

@Timeout(60)
class BudgetSharesTest {
    private static final long BUDGET = 100 << 20;
    private static final int GROUPS = 4;

    private final List<Share> shares =
            new ArrayList<>(Collections.nCopies(GROUPS, new Share(0, BudgetShares.UNSET)));

    /** Whether the limit changed. */
    private boolean update(int group, long budget) {
        Share before = shares.get(group);
        shares.set(group, new Share(before.usedBytes(), BudgetShares.limit(budget, shares, group)));
        return !before.equals(shares.get(group));
    }

    private void updateAll(long budget) {
        for (int group = 0; group < GROUPS; group++) {
            update(group, budget);
        }
    }

    private void use(int group, long bytes) {
        shares.set(group, new Share(bytes, shares.get(group).limitBytes()));
    }

    private void fill(int group) {
        for (int round = 0; round < 100; round++) {
            updateAll(BUDGET);
            use(group, shares.get(group).limitBytes());
        }
    }

    @Test
    void oneGroupCanUseNearlyTheWholeBudget() {
        fill(2);
        assertThat(shares.get(2).usedBytes()).isBetween(BUDGET / 100 * 99, BUDGET);
    }

    @Test
    void theLimitsNeverExceedTheBudgetWhileAGroupHasNoLeader() {
        SplittableRandom random = new SplittableRandom(1);
        updateAll(BUDGET);
        for (int step = 0; step < 100_000; step++) {
            int group = 1 + random.nextInt(GROUPS - 1);
            long limit = shares.get(group).limitBytes();
            use(group, random.nextInt(20) == 0 ? random.nextLong(limit + 1) : limit);
            update(1 + random.nextInt(GROUPS - 1), BUDGET);
            assertThat(shares.stream().mapToLong(Share::limitBytes).sum())
                    .isLessThanOrEqualTo(BUDGET);
        }
    }

    @Test
    void smallChangesWriteNothing() {
        updateAll(BUDGET);
        use(1, 1 << 20);
        for (int group = 0; group < GROUPS; group++) {
            assertThat(update(group, BUDGET)).isFalse();
        }
    }

    @Test
    void aboveTheBudgetNoGroupCanGrowUntilTheTotalFits() {
        fill(1);
        updateAll(BUDGET / 2);
        use(1, BUDGET / 4 * 3);
        updateAll(BUDGET / 2);
        assertThat(shares).allMatch(share -> share.limitBytes() <= share.usedBytes());

        use(1, BUDGET / 4);
        update(1, BUDGET / 2); // gives back what the others may then claim
        updateAll(BUDGET / 2);
        assertThat(shares).allMatch(share -> share.limitBytes() > share.usedBytes());
    }
}
