package io.nextval.server.state.sequences;

import io.nextval.server.state.memory.GroupLimit;
import io.nextval.server.state.memory.GroupLimit.Use;
import io.nextval.server.state.value.Slots;

import java.util.List;
import java.util.function.Supplier;

/** Measures how much of each {@link GroupLimit} a table uses. */
public final class LimitUse {
    private static final List<GroupLimit> ALL = List.of(GroupLimit.values());

    private LimitUse() {}

    /** The limit to which a table is closest. The applying thread only. */
    public static Use fullest(SequenceTable table) {
        Use fullest = Use.NONE;
        for (GroupLimit limit : ALL) {
            double share = (double) used(limit, table) / limit.most();
            fullest = share > fullest.share() ? new Use(limit, share) : fullest;
        }
        return fullest;
    }

    private static long used(GroupLimit limit, SequenceTable table) {
        return switch (limit) {
            case SEQUENCES -> table.size();
            case KEYS -> table.keys().table().size();
            case ACCOUNTS -> table.accountBook().heapBytes();
            case COMMENTS -> table.commentBytes();
            case GRANTS -> table.grantCount();
        };
    }

    private static long used(GroupLimit limit, Sequence sequence) {
        return switch (limit) {
            case SEQUENCES -> 1;
            case KEYS -> sequence.keyCount();
            case ACCOUNTS -> sequence.accountBytes();
            case COMMENTS -> SequenceTable.bytes(sequence.comment());
            case GRANTS -> sequence.access().grants().size();
        };
    }

    /**
     * The share of a limit that each slot uses. Call it on the applying thread; the supplier scans
     * all sequences, and is thread-safe.
     */
    public static Supplier<double[]> bySlot(GroupLimit limit, SequenceTable table) {
        Iterable<Sequence> sequences = table.view();
        return () -> {
            double[] shares = new double[Slots.COUNT];
            sequences.forEach(
                    each ->
                            shares[Slots.ofId(each.id())] +=
                                    (double) used(limit, each) / limit.most());
            return shares;
        };
    }
}
