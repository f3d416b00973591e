package io.nextval.server.clusterstatus;

import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.state.view.DamagedSequence;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Something that is not well, and that an operator should look at.
 *
 * @param subject the node, or the group, that it is about, as in {@code node n2}
 * @param text what is the matter, in a few words
 * @param advice what to do
 * @param largest the sequences that cause a problem with memory; see {@link #textFor}
 * @param damaged the sequence of a {@link Kind#SEQUENCE_DAMAGED}; otherwise null
 */
public record Problem(
        Kind kind,
        String subject,
        String text,
        String advice,
        List<SequenceMemory> largest,
        @Nullable DamagedSequence damaged) {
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
                damaged);
    }

    /** The advice, which names a damaged sequence if its reader may know of that. */
    public String adviceFor(Predicate<SequenceInfo> visible) {
        return damaged != null && visible.test(damaged.sequence()) ? damaged.remedy() : advice;
    }

    /** The text with the names of the sequences that its reader may know of. */
    public String textFor(Predicate<SequenceInfo> visible) {
        if (damaged != null && visible.test(damaged.sequence())) {
            return "sequence "
                    + damaged.sequence().fullName().display()
                    + " is damaged, and refuses draws: "
                    + damaged.problem();
        }
        return MemoryReport.naming(text, largest, visible);
    }

    /** What programs tell problems apart by; the names do not change. */
    public enum Kind {
        /** A node does not answer. */
        NODE_DOWN,
        /** A group hands out no numbers. */
        NO_LEADER,
        /** A node does not hear of a group's leader, which others do. */
        LEADER_UNHEARD,
        /** The cluster is new, and has not assigned its slots yet. */
        NO_SLOTS,
        /** A node does not keep up with a group. */
        NODE_BEHIND,
        /** The memory budget, or another limit on the state, is nearly used up. */
        MEMORY_FULL,
        /** A node's disk is nearly full. */
        DISK_FULL,
        /** An fsync on a node's disk is overdue. */
        DISK_OVERDUE,
        /** A node's certificate ends soon, or has ended. */
        CERTIFICATE_ENDS,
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

        /** As programs see it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
