package io.nextval.server.state.sequences;

import io.nextval.server.state.Slots;
import io.nextval.server.state.StateLimits;

import java.util.List;
import java.util.function.Supplier;

/** The fixed limits of a group that more groups raise, see {@link StateLimits}. */
public enum GroupLimit {
    SEQUENCES("sequences", StateLimits.SEQUENCES_PER_GROUP_MAX),
    KEYS("idempotency keys", StateLimits.KEYS_PER_GROUP_MAX),
    ACCOUNTS("accounts", StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX),
    COMMENTS("comments", StateLimits.COMMENT_BYTES_PER_GROUP_MAX),
    GRANTS("grants", StateLimits.GRANTS_PER_GROUP_MAX);

    private static final List<GroupLimit> ALL = List.of(values());

    /** How much of a limit a group uses, from 0 to 1. */
    public record Use(GroupLimit limit, double share) {
        public static final Use NONE = new Use(SEQUENCES, 0);
    }

    private final String subject;
    private final long most;

    GroupLimit(String subject, long most) {
        this.subject = subject;
        this.most = most;
    }

    /** What is limited, for messages. */
    public String subject() {
        return subject;
    }

    /** The limit to which a table is closest. The applying thread only. */
    public static Use fullest(SequenceTable table) {
        Use fullest = Use.NONE;
        for (GroupLimit limit : ALL) {
            double share = (double) limit.used(table) / limit.most;
            fullest = share > fullest.share() ? new Use(limit, share) : fullest;
        }
        return fullest;
    }

    private long used(SequenceTable table) {
        return switch (this) {
            case SEQUENCES -> table.size();
            case KEYS -> table.keys().table().size();
            case ACCOUNTS -> table.accountBook().heapBytes();
            case COMMENTS -> table.commentBytes();
            case GRANTS -> table.grantCount();
        };
    }

    private long used(Sequence sequence) {
        return switch (this) {
            case SEQUENCES -> 1;
            case KEYS -> sequence.keyCount();
            case ACCOUNTS -> sequence.accountBytes();
            case COMMENTS -> SequenceTable.bytes(sequence.comment());
            case GRANTS -> sequence.access().grants().size();
        };
    }

    /**
     * The share of this limit that each slot uses. Call it on the applying thread; the supplier
     * scans all sequences, on any thread.
     */
    public Supplier<double[]> bySlot(SequenceTable table) {
        Iterable<Sequence> sequences = table.view();
        return () -> {
            double[] shares = new double[Slots.COUNT];
            sequences.forEach(each -> shares[Slots.ofId(each.id())] += (double) used(each) / most);
            return shares;
        };
    }
}
