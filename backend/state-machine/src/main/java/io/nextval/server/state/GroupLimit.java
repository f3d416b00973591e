package io.nextval.server.state;

/** The fixed limits of a group that more groups raise, see {@link StateLimits}. */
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

    /** What is limited, for messages. */
    public String subject() {
        return subject;
    }

    public long most() {
        return most;
    }
}
