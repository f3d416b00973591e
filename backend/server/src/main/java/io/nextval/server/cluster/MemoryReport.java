package io.nextval.server.cluster;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.memory.FixedLimits;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.memory.MemoryUsage.Kind;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.GroupSize;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * How full the replicated state is, as this node has applied it.
 *
 * @param heapBytes the heap from which the budget is derived
 * @param budgetBytes the limit on the data of all groups
 * @param usage of all groups together
 * @param ratios the used fraction of each limit; for a limit per group, in the fullest group
 * @param largest the sequences that use most, largest first; empty while no limit is near
 */
public record MemoryReport(
        long heapBytes,
        long budgetBytes,
        MemoryUsage usage,
        Map<Limit, Double> ratios,
        List<SequenceMemory> largest) {
    /** The nodes warn when this fraction of a limit is used. */
    public static final double WARNING_RATIO = 0.8;

    private static final String FINISH_UPGRADE =
            "upgrade every node to release 0.5.0 or later, which ends this limit";
    private static final int KINDS_NAMED = 3;
    private static final double MIB = 1 << 20;

    /**
     * The limits that a report covers. Their labels appear in metrics and do not change. The last
     * three are {@link FixedLimits}, whose ratios are 0 once an upgrade has ended them.
     */
    public enum Limit {
        DATA(
                "the memory budget",
                "give every node a larger heap, or drop sequences that are not needed"),
        CLIENTS(
                "a group's limit on clients",
                "start fewer short-lived client processes, or give every node a larger heap"),
        ANSWERS(
                "a group's memory for recorded responses",
                "find the client that does not acknowledge its responses, or give every node a"
                        + " larger heap"),
        ACCOUNTS("a group's fixed limit on accounts", FINISH_UPGRADE),
        KEYS("the fixed limit on keys", FINISH_UPGRADE),
        SEQUENCES("a group's fixed limit on sequences", FINISH_UPGRADE);

        private final String subject;
        private final String advice;

        Limit(String subject, String advice) {
            this.subject = subject;
            this.advice = advice;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** What an operator can do when the limit is nearly reached. */
        public String advice() {
            return advice;
        }
    }

    /** What a report needs of one group. */
    public record Group(
            MemoryBudget budget, MemoryUsage usage, GroupSize size, int keys, FixedLimits limits) {
        /** Must be called on the thread that applies the log. */
        public static Group of(GroupState state) {
            return new Group(
                    state.memory().budget(),
                    state.memory().usage(),
                    state.size(),
                    state.keyCount(),
                    state.memory().fixedLimits());
        }
    }

    public static MemoryReport of(HeapPlan plan, List<Group> groups) {
        Map<Kind, Long> bytes = new EnumMap<>(Kind.class);
        Map<Limit, Double> ratios = new EnumMap<>(Limit.class);
        long keys = 0;
        for (Group group : groups) {
            MemoryUsage used = group.usage();
            used.byKind().forEach((kind, more) -> bytes.merge(kind, more, Long::sum));
            note(ratios, Limit.CLIENTS, group.size().clients(), group.budget().clientsMax());
            note(ratios, Limit.ANSWERS, used.bytes(Kind.ANSWERS), group.budget().answerBytesMax());
            FixedLimits fixed = FixedLimits.RELEASED;
            boolean holds = group.limits().equals(fixed);
            keys += holds ? group.keys() : 0;
            note(
                    ratios,
                    Limit.ACCOUNTS,
                    holds ? used.bytes(Kind.ACCOUNTS) : 0,
                    fixed.accountBytes());
            note(ratios, Limit.SEQUENCES, holds ? group.size().sequences() : 0, fixed.sequences());
        }
        MemoryUsage usage = new MemoryUsage(bytes);
        long budgetBytes = plan.dataBytes(groups.size());
        note(ratios, Limit.KEYS, keys, FixedLimits.RELEASED.keys());
        note(ratios, Limit.DATA, usage.dataBytes(), budgetBytes);
        return new MemoryReport(plan.heapBytes(), budgetBytes, usage, ratios, List.of());
    }

    private static void note(Map<Limit, Double> ratios, Limit limit, long used, long most) {
        ratios.merge(limit, (double) used / Math.max(most, 1), Math::max);
    }

    public MemoryReport with(List<SequenceMemory> found) {
        return new MemoryReport(heapBytes, budgetBytes, usage, ratios, found);
    }

    /** The limits of which {@link #WARNING_RATIO} or more is used. */
    public List<Limit> near() {
        return ratios.keySet().stream().filter(limit -> ratio(limit) >= WARNING_RATIO).toList();
    }

    private double ratio(Limit limit) {
        return ratios.getOrDefault(limit, 0.0);
    }

    /** The warning about a limit, without names of sequences. */
    public String warning(Limit limit) {
        String text = (int) (100 * ratio(limit)) + " % of " + limit.subject + " is used";
        return limit == Limit.DATA
                ? text + " (" + mib(usage.dataBytes()) + " of " + mib(budgetBytes) + "): " + kinds()
                : text;
    }

    /** The sequences that use most of a limit. */
    public List<SequenceMemory> largest(Limit limit) {
        return limit == Limit.CLIENTS || limit == Limit.ANSWERS ? List.of() : largest;
    }

    /** Appends to a warning the names of those largest sequences that the user may see. */
    public static String naming(
            String text, List<SequenceMemory> largest, Predicate<SequenceInfo> visible) {
        List<String> named = new ArrayList<>();
        for (SequenceMemory found : largest) {
            SequenceInfo info = found.sequence();
            if (visible.test(info)) {
                String name = new SequenceName(info.schema(), info.name()).display();
                named.add(name + " " + mib(found.bytes()));
            }
        }
        return named.isEmpty() ? text : text + "; largest sequences: " + String.join(", ", named);
    }

    private String kinds() {
        return String.join(
                ", ",
                usage.byKind().keySet().stream()
                        .filter(kind -> kind.isData() && usage.bytes(kind) > 0)
                        .sorted(Comparator.comparingLong(usage::bytes).reversed())
                        .limit(KINDS_NAMED)
                        .map(kind -> label(kind) + " " + mib(usage.bytes(kind)))
                        .toList());
    }

    /** The name of a kind in metrics and warnings. */
    public static String label(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / MIB);
    }
}
