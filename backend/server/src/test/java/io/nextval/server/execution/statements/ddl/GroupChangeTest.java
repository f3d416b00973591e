package io.nextval.server.execution.statements.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.sql.error.SqlException;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class GroupChangeTest {
    private static final long MIB = 1 << 20;

    /** In a heap of 512 MiB the budget is 179 MiB with 3 groups, and 137 MiB with 16. */
    private static GroupChange change(int existing, int wanted, long usedMib) {
        MemoryUsage usage = new MemoryUsage(Map.of(MemoryUsage.Kind.KEYS, usedMib * MIB));
        return new GroupChange(
                existing, wanted, new MemoryReport(512 * MIB, 0, usage, Map.of(), List.of()));
    }

    @Test
    void refusesToAddGroupsIfTheDataWouldExceedTheBudget() throws SqlException {
        assertThatThrownBy(change(3, 16, 150)::checkMemory)
                .hasMessageContaining(
                        "with 16 groups the memory budget is 137.6 MiB, and the data takes 150.0 MiB");
        change(3, 16, 130).checkMemory();
        change(16, 8, 170).checkMemory();
    }

    @Test
    void warnsOfABudgetThatIsNearlyFullAndOfASmallHeap() {
        assertThat(change(3, 16, 100).warnings()).isEmpty();
        assertThat(change(3, 16, 130).warnings()).singleElement().asString().contains("137.6 MiB");
        assertThat(change(3, 64, 1).warnings())
                .singleElement()
                .asString()
                .contains("too small for 64 groups");
    }

    @Test
    void listsTheGroupsThatAreEmptied() {
        assertThat(
                        change(2, 1, 0)
                                .steps(
                                        List.of(
                                                new SlotRun(0, 2047, 1),
                                                new SlotRun(2048, 4095, 2))))
                .containsExactly(
                        "Move slots 2048 to 4095 from group 2 to group 1",
                        "Keep group 2 without slots");
    }
}
