package io.nextval.server.cluster;

import io.nextval.server.state.value.Quota;
import io.nextval.server.state.view.GroupGrowth;
import io.nextval.server.state.view.SequenceGrowth;
import io.nextval.server.state.view.SequenceGrowth.Limit;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoublePredicate;

/**
 * When the memory budget or a quota will refuse draws, at the recent rate. A pure function of the
 * replicated state and the time; {@code docs/incidents/memory.md} describes it for operators.
 *
 * @param daysLeft until the first refusal; 0 while draws are refused, and at most {@link #DAYS_MAX}
 * @param warnings the refusals that happen now or within months, the earliest first
 * @param largest the sequence that stores most; null if none stores anything
 */
public record CapacityForecast(
        double daysLeft, List<CapacityWarning> warnings, @Nullable CapacityRemedy largest) {
    /** A hundred years, which stands for "never". */
    public static final double DAYS_MAX = 36_500;

    public static final CapacityForecast NONE = new CapacityForecast(DAYS_MAX, List.of(), null);

    /** A warning begins below this many days. */
    private static final int WARNING_DAYS = 180;

    /** It ends only above this many, so that a rate near the threshold does not make it flap. */
    private static final int RELIEF_DAYS = 210;

    /** The rate of a burst says nothing about a later end. */
    private static final int BURST_DAYS = 1;

    private static final int WARNINGS_MAX = 10;
    private static final int BISECTIONS = 32;

    /**
     * The forecast that follows this one.
     *
     * @param freeBytes the part of the memory budget that no group uses
     */
    public CapacityForecast next(List<GroupGrowth> groups, long freeBytes, long wallMillis) {
        List<SequenceGrowth> all =
                groups.stream()
                        .flatMap(group -> group.sequences().stream())
                        .sorted(Comparator.comparingLong(each -> -each.bytes()))
                        .toList();
        if (all.isEmpty()) {
            return NONE;
        }
        List<CapacityWarning> ends = new ArrayList<>();
        for (SequenceGrowth each : all) {
            CapacityRemedy remedy = new CapacityRemedy(each, freeBytes, wallMillis);
            Limit refusal = each.refusal();
            if (refusal != null) {
                ends.add(new CapacityWarning(refusal, 0, remedy));
            } else {
                ends.add(new CapacityWarning(Limit.KEYS_QUOTA, each.daysToKeysQuota(), remedy));
                ends.add(
                        new CapacityWarning(
                                Limit.ACCOUNTS_QUOTA, each.daysToAccountsQuota(), remedy));
            }
        }
        if (ends.stream().noneMatch(CapacityWarning::isOfMemory)) {
            double others = groups.stream().mapToDouble(GroupGrowth::otherBytesPerDay).sum();
            CapacityWarning usual = endOfMemory(all, others, freeBytes, wallMillis);
            List<SequenceGrowth> bursting = all.stream().map(SequenceGrowth::inBurst).toList();
            CapacityWarning inBurst = endOfMemory(bursting, others, freeBytes, wallMillis);
            ends.add(inBurst.daysLeft() < BURST_DAYS ? inBurst : usual);
        }
        ends.sort(Comparator.comparingDouble(CapacityWarning::daysLeft));
        return new CapacityForecast(
                Math.min(DAYS_MAX, ends.get(0).daysLeft()),
                due(ends),
                new CapacityRemedy(all.get(0), freeBytes, wallMillis));
    }

    /** A full budget refuses every sequence, and is reported for the largest only. */
    private List<CapacityWarning> due(List<CapacityWarning> ends) {
        List<CapacityWarning> due = new ArrayList<>();
        for (CapacityWarning end : ends) {
            int threshold = warnings.stream().anyMatch(end::isLike) ? RELIEF_DAYS : WARNING_DAYS;
            boolean repeated =
                    due.stream()
                            .anyMatch(
                                    other ->
                                            other.sequence().id() == end.sequence().id()
                                                    || (other.limit() == Limit.BUDGET
                                                            && end.limit() == Limit.BUDGET));
            if (end.daysLeft() < threshold && !repeated && due.size() < WARNINGS_MAX) {
                due.add(end);
            }
        }
        return List.copyOf(due);
    }

    /** The first refusal for lack of memory, with the sequence that grows most until then. */
    private static CapacityWarning endOfMemory(
            List<SequenceGrowth> all, double otherBytesPerDay, long freeBytes, long wallMillis) {
        double days =
                firstDay(
                        day -> {
                            double added = otherBytesPerDay * day;
                            double reserve = 0;
                            for (SequenceGrowth each : all) {
                                double more = each.bytesAdded(day);
                                added += more;
                                if (more > 0 && each.hasDefaultQuota()) {
                                    reserve =
                                            Math.max(
                                                    reserve,
                                                    (each.bytes() + more) / Quota.RESERVE_PART);
                                }
                            }
                            return added > 0 && freeBytes - added < reserve;
                        });
        SequenceGrowth cause =
                all.stream()
                        .max(Comparator.comparingDouble(each -> each.bytesAdded(days)))
                        .orElseThrow();
        return new CapacityWarning(
                cause.hasDefaultQuota() ? Limit.DEFAULT_QUOTA : Limit.BUDGET,
                days,
                new CapacityRemedy(cause, freeBytes, wallMillis));
    }

    /** The first day on which a condition holds that then stays true; always above 0. */
    private static double firstDay(DoublePredicate holds) {
        double low = 0;
        double high = DAYS_MAX;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (holds.test(middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    /**
     * What to do about a nearly full budget.
     *
     * @param named whether the reader may learn the name of the {@link #largest} sequence
     */
    public String advice(boolean named) {
        if (largest == null) {
            return MemoryReport.Limit.DATA.advice();
        } else if (largest.growth().summarizes() && daysLeft >= RELIEF_DAYS) {
            return "summaries keep pace with the draws, and the budget lasts "
                    + CapacityWarning.duration(daysLeft)
                    + " at the recent rate; a larger heap on every node would leave more room for peaks";
        }
        return largest.ofMemory(named);
    }
}
