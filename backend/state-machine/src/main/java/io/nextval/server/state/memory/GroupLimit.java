package io.nextval.server.state.memory;

import io.nextval.server.state.value.StateLimits;

/**
 * The fixed per-group limits, which the cluster can raise by adding groups; see {@link
 * StateLimits}.
 */
public enum GroupLimit {
    SEQUENCES("sequences", StateLimits.SEQUENCES_PER_GROUP_MAX),
    KEYS("idempotency keys", StateLimits.KEYS_PER_GROUP_MAX),
    ACCOUNTS("accounts", StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX),
    COMMENTS("comments", StateLimits.COMMENT_BYTES_PER_GROUP_MAX),
    GRANTS("grants", StateLimits.GRANTS_PER_GROUP_MAX);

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

    /** The minimum memory budget that a group at this limit uses. */
    public long leastBytes() {
        return switch (this) {
            case SEQUENCES -> most * HeapBytes.SEQUENCE;
            case KEYS -> most * HeapBytes.KEY;
            case ACCOUNTS -> most;
            case COMMENTS -> most / 2; // two bytes of UTF-8 can be one byte on the heap
            case GRANTS -> most * HeapBytes.GRANT;
        };
    }

    /** What is limited, for messages. */
    public String subject() {
        return subject;
    }

    public long most() {
        return most;
    }
}
