package io.nextval.server.status;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.cluster.CapacityRemedy;
import io.nextval.server.cluster.CapacityWarning;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.state.view.DamagedSequence;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * A problem that needs an operator's attention.
 *
 * @param subject the affected node or group, such as {@code node n2}
 * @param text a short description
 * @param advice the recommended action
 * @param largest the sequences that cause a problem with memory; see {@link #textFor}
 * @param named the texts for users who may see the sequence concerned; null if there is none
 */
public record Problem(
        Kind kind,
        String subject,
        String text,
        String advice,
        List<SequenceMemory> largest,
        @Nullable Named named) {
    /** A text and an advice that reveal a sequence. */
    public record Named(SequenceInfo sequence, String text, String advice) {}

    public Problem(Kind kind, String subject, String text, String advice) {
        this(kind, subject, text, advice, List.of(), null);
    }

    /** The problem of a damaged sequence. Its own texts reveal nothing of the sequence. */
    static Problem of(DamagedSequence damaged, int group) {
        return new Problem(
                Kind.SEQUENCE_DAMAGED,
                "group " + group,
                "a sequence in group " + group + " is damaged, and refuses draws",
                "log in as its owner or a superuser to see its name and how to repair it",
                List.of(),
                new Named(
                        damaged.sequence(),
                        "sequence "
                                + damaged.sequence().fullName().display()
                                + " is damaged, and refuses draws: "
                                + damaged.problem(),
                        damaged.remedy()));
    }

    /** The problems of memory: first the refusals, then the forecasts, then the ratios. */
    static List<Problem> of(MemoryReport memory, CapacityForecast capacity) {
        List<Problem> problems = new ArrayList<>();
        for (CapacityWarning warning : capacity.warnings()) {
            problems.add(
                    new Problem(
                            warning.refuses() ? Kind.DRAWS_REFUSED : Kind.CAPACITY_ENDS,
                            "cluster",
                            warning.text(false),
                            warning.advice(false),
                            List.of(),
                            new Named(
                                    warning.sequence(), warning.text(true), warning.advice(true))));
        }
        for (MemoryReport.Limit limit : memory.near()) {
            String text = memory.warning(limit);
            CapacityRemedy largest = limit == MemoryReport.Limit.DATA ? capacity.largest() : null;
            problems.add(
                    new Problem(
                            Kind.MEMORY_FULL,
                            "cluster",
                            text,
                            largest == null ? limit.advice() : capacity.advice(false),
                            memory.largest(limit),
                            largest == null
                                    ? null
                                    : new Named(
                                            largest.growth().sequence(),
                                            text,
                                            capacity.advice(true))));
        }
        return problems;
    }

    /** Returns the advice, which names a sequence only if the user may see it. */
    public String adviceFor(Predicate<SequenceInfo> visible) {
        return named != null && visible.test(named.sequence()) ? named.advice() : advice;
    }

    /** Returns the text with the names of the sequences that the user may see. */
    public String textFor(Predicate<SequenceInfo> visible) {
        String shown = named != null && visible.test(named.sequence()) ? named.text() : text;
        return MemoryReport.naming(shown, largest, visible);
    }

    /** The machine-readable kind of a problem. The names are stable. */
    public enum Kind {
        /** A node does not answer. */
        NODE_DOWN,
        /** A group has no leader, and so issues no numbers. */
        NO_LEADER,
        /** A node does not hear from a group's leader, although other nodes do. */
        LEADER_UNHEARD,
        /** The cluster is new, and has not assigned its slots yet. */
        NO_SLOTS,
        /** A node does not keep up with a group. */
        NODE_BEHIND,
        /** The memory budget, or another limit on the state, is nearly used up. */
        MEMORY_FULL,
        /** The memory budget or a quota refuses the draws of a sequence. */
        DRAWS_REFUSED,
        /** At the recent rate, the memory budget or a quota will refuse draws within months. */
        CAPACITY_ENDS,
        /** A node's disk is nearly full. */
        DISK_FULL,
        /** An fsync on a node's disk is overdue. */
        DISK_OVERDUE,
        /** A certificate in a node's chain expires soon, or has expired. */
        CERTIFICATE_ENDS,
        /** A node cannot load its TLS files, or the other nodes would refuse them. */
        CERTIFICATE_REFUSED,
        /** A node's clock differs from those of the others, or has jumped. */
        CLOCK_WRONG,
        /** Two replicas of a group have different states or committed entries. */
        REPLICAS_DIFFER,
        /** A group had two leaders in one term. */
        TWO_LEADERS,
        /** A node has been unable to use a group for some time. */
        GROUP_UNREACHABLE,
        /** A node answers at the Raft address of another. */
        WRONG_NODE,
        /** A sequence breaks an invariant, and refuses draws until it is repaired. */
        SEQUENCE_DAMAGED;

        /** Returns the machine-readable name. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
