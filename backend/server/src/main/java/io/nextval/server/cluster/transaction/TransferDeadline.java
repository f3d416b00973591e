package io.nextval.server.cluster.transaction;

import java.util.concurrent.TimeUnit;

/** The time after which no further attempt is made to prepare a slot move or a rename. */
public final class TransferDeadline {
    /** Outlasts the replacement of a leader that is silent or whose disk hangs. */
    static final long NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String MISSED = "; the deadline has passed";

    private TransferDeadline() {}

    /** The reason for the abort, which ends the message of a rename's error. */
    static String missed(String obstacle) {
        return obstacle + MISSED;
    }

    /** Whether the deadline caused the error with this message. */
    public static boolean caused(String message) {
        return message.endsWith(MISSED);
    }
}
