package io.nextval.server.execution.errors;

import io.nextval.server.consensus.raft.FeatureGate;
import io.nextval.server.consensus.raft.GroupUnavailableException;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/** Errors as frames. */
public final class FailureFrames {
    private static final Logger LOG = LoggerFactory.getLogger(FailureFrames.class);

    private FailureFrames() {}

    public static Failure of(String sqlState, String message) {
        return new Failure(sqlState, Retry.NEVER, message, "", "", 0);
    }

    public static Failure of(SqlException e) {
        return new Failure(
                e.sqlState(), Retry.NEVER, e.getMessage(), e.detail(), e.hint(), e.position());
    }

    /** Nothing was drawn. */
    public static Failure tooManyValues(long count, long most) {
        return new Failure(
                SqlState.PROGRAM_LIMIT,
                Retry.NEVER,
                "a statement may draw at most " + most + " values, not " + count,
                "",
                "Draw them with several statements.",
                0);
    }

    /** Nothing was done for a database, since a node could not read it in the log. */
    static Failure noDatabases(int group) {
        return olderNodes("group " + group + " cannot tell databases apart before all of its");
    }

    /** Nothing was done about the members, since a node could not read it in the log. */
    static Failure noMembers() {
        return olderNodes("the members of the cluster cannot change before all");
    }

    /** A command of this kind was not carried out, since a node could not read it in the log. */
    public static Failure unread(FeatureGate kind, int group) {
        return switch (kind) {
            case DATABASES -> noDatabases(group);
            case MEMBERS -> noMembers();
            case KEYS ->
                    olderNodes(
                            "group " + group + " cannot keep keys or accounts before all of its");
            case CREATIONS -> olderNodes("sequences cannot be created together before all");
            case REPLICAS -> olderNodes("REPLICAS cannot be set to 3 before all");
            case STAMPS -> olderNodes("this statement cannot run before all");
            case BUDGETS -> olderNodes("a memory budget cannot be set before all");
        };
    }

    private static Failure olderNodes(String what) {
        return new Failure(
                SqlState.UPGRADE_INCOMPLETE,
                Retry.NEVER,
                what + " nodes were seen in a version that can",
                "",
                "Start all nodes, with the newest version, and send it again.",
                0);
    }

    /** See {@link io.nextval.server.execution.MemoryGate}; this attempt was not executed. */
    public static Failure fullWithoutBudget() {
        return new Failure(
                SqlState.OUT_OF_MEMORY,
                Retry.SAFE,
                "no room for more data: this node's memory budget is used up",
                "The cluster has no common budget before all nodes were seen in a version that has one.",
                "Forget old accounts, drop sequences, or give every node a larger heap; then upgrade or remove the older nodes.",
                0);
    }

    /** Too much waits already; nothing was executed. */
    public static Failure overloaded(String what) {
        return new Failure(
                SqlState.INSUFFICIENT_RESOURCES,
                Retry.SAFE,
                what,
                "",
                "Send it again after a short pause.",
                0);
    }

    /** It may have been executed, or still be; the same ticket gets the answer. */
    public static Failure unknown(String why) {
        return new Failure(
                SqlState.OUTCOME_UNKNOWN,
                Retry.UNKNOWN,
                why,
                "",
                "Send it again under the same ticket.",
                0);
    }

    /**
     * What a failed future or thread says. Nothing was executed if a group did not answer, because
     * only reading waits for groups in this way.
     */
    public static Failure of(Throwable problem) {
        Throwable cause = problem;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof SqlException e) {
            return of(e);
        } else if (cause instanceof GroupUnavailableException e) {
            return new Failure(
                    SqlState.CANNOT_CONNECT_NOW,
                    Retry.SAFE,
                    String.valueOf(e.getMessage()),
                    "",
                    "Send it again; if that does not help, look whether a majority of the nodes"
                            + " runs.",
                    0);
        } else if (cause instanceof RejectedExecutionException) {
            return overloaded("too many statements wait");
        }
        LOG.error("a statement failed in an unexpected way", cause);
        return of(SqlState.INTERNAL_ERROR, "internal error: " + cause);
    }
}
