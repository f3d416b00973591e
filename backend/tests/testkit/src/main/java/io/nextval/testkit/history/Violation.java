package io.nextval.testkit.history;

import java.util.List;

/** One broken promise and the operations that prove it. */
public record Violation(Kind kind, String text, List<Operation> operations) {
    public Violation {
        operations = List.copyOf(operations);
    }

    /** The promises. */
    public enum Kind {
        /** A value was handed out twice. */
        DUPLICATE,
        /** A later call got an earlier value, or a read did not show the last one. */
        ORDER,
        /** A value is missing that no unanswered call or failed leader can have taken. */
        GAP,
        /** A value that the sequence cannot produce. */
        STRAY,
        /** Two tries of one ticket got different answers. */
        EXACTLY_ONCE,
        /** A sequence was silent for too long although a quorum was healthy. */
        LIVENESS,
        /** A client got an error, or an answer that its workload rules out. */
        WRONG_ANSWER,
        /** Replicas of a group hold different states. */
        DIVERGED,
        /** The messages between nodes break an invariant of Raft. */
        RAFT,
        /** A node ended without a cause, or the cluster did not recover after a fault. */
        NO_RECOVERY
    }
}
