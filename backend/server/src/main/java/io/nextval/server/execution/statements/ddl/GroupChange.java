package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.command.value.Task;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A change of the number of sequencer groups, and its effect on the memory budget. Every group
 * takes a fixed part of each node's heap. A group is never deleted, so that cost is permanent.
 *
 * @param existing how many groups exist, with or without slots
 * @param wanted how many groups should own slots
 */
record GroupChange(int existing, int wanted, MemoryReport memory) {
    private static final double MIB = 1 << 20;

    /**
     * @throws SqlException 22023 if a cluster cannot have this number of groups
     */
    static int checked(long groups) throws SqlException {
        if (groups < 1 || groups > StateLimits.GROUPS_MAX) {
            Answer.Rejected bad = Refusals.badGroups(groups);
            throw new SqlException(bad.sqlState(), bad.message(), bad.detail(), bad.hint(), 0);
        }
        return (int) groups;
    }

    /**
     * @throws SqlException 53200 if the added groups leave too little memory for the data
     */
    void checkMemory() throws SqlException {
        if (wanted > existing && usedBytes() > budgetBytes(wanted)) {
            throw new SqlException(
                    SqlState.OUT_OF_MEMORY,
                    budget(),
                    "Each group takes a fixed part of every node's heap.",
                    "Choose fewer groups, or give every node a larger heap.",
                    0);
        }
    }

    /** Describes the steps that lead from this slot map to the wanted groups, one per line. */
    List<String> steps(List<SlotRun> slots) {
        List<String> steps = new ArrayList<>();
        for (int group = existing + 1; group <= wanted; group++) {
            steps.add("Add group " + group);
        }
        for (Task.MoveSlots move : SlotPlan.moves(slots, wanted)) {
            steps.add(
                    "Move slots "
                            + move.firstSlot()
                            + " to "
                            + move.lastSlot()
                            + " from group "
                            + move.from()
                            + " to group "
                            + move.to());
        }
        if (steps.isEmpty()) {
            steps.add("No slots move");
        }
        for (int group = wanted + 1; group <= existing; group++) {
            steps.add("Keep group " + group + " without slots");
        }
        return steps;
    }

    /** What an operator should know about memory before the groups are added. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (wanted > existing && usedBytes() >= MemoryReport.WARNING_RATIO * budgetBytes(wanted)) {
            warnings.add(budget() + "; give every node a larger heap");
        }
        // The budget stops shrinking where the groups' fixed parts leave too little of the heap.
        if (wanted > existing && budgetBytes(wanted) == budgetBytes(wanted + 1)) {
            warnings.add(
                    "a heap of "
                            + mib(memory.heapBytes())
                            + " is too small for "
                            + wanted
                            + " groups under load; give every node a larger heap");
        }
        return warnings;
    }

    private String budget() {
        return "with "
                + wanted
                + " groups the memory budget is "
                + mib(budgetBytes(wanted))
                + ", and the data takes "
                + mib(usedBytes());
    }

    private long usedBytes() {
        return memory.usage().dataBytes();
    }

    /** The catalog counts as one more group. */
    private long budgetBytes(int groups) {
        return new HeapPlan(memory.heapBytes()).dataBytes(groups + 1);
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / MIB);
    }
}
