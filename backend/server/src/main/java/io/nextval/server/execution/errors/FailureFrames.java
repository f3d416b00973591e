package io.nextval.server.execution.errors;

import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Feature;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/** Builds the failure frames of the binary protocol, each with its rule for retries. Stateless. */
public final class FailureFrames {
    private static final Logger LOG = LoggerFactory.getLogger(FailureFrames.class);

    private FailureFrames() {}

    public static Failure of(String sqlState, String message) {
        return new Failure(sqlState, Retry.NEVER, message, "", "", 0);
    }

    /** A statement's error is final, unless this node could not begin to run it. */
    public static Failure of(SqlException e) {
        Retry retry = e.sqlState().equals(SqlState.CANNOT_CONNECT_NOW) ? Retry.SAFE : Retry.NEVER;
        return new Failure(e.sqlState(), retry, e.getMessage(), e.detail(), e.hint(), e.position());
    }

    /** The statement asks for too many values; nothing was drawn. */
    public static Failure tooManyValues(long count, long most) {
        return new Failure(
                SqlState.PROGRAM_LIMIT,
                Retry.NEVER,
                "a statement may draw at most " + most + " values, not " + count,
                "",
                "Draw them with several statements.",
                0);
    }

    /** A refusal of the state machine, with {@code message} in place of its own. */
    public static Failure of(Answer.Rejected refusal, String message) {
        return new Failure(
                refusal.sqlState(),
                Retry.NEVER,
                ReplicatedTexts.reword(message),
                ReplicatedTexts.reword(refusal.detail()),
                ReplicatedTexts.reword(refusal.hint()),
                0);
    }

    /** The command was not proposed, because these nodes may be unable to read it. */
    public static Failure unread(Feature feature, int group, Map<String, Integer> older) {
        String what =
                switch (feature) {
                    case BASE ->
                            throw new IllegalArgumentException("every version supports " + feature);
                    case DATABASES ->
                            "group " + group + " cannot record which databases use a sequence";
                    case MEMBERS -> "the cluster's membership cannot change";
                    case KEYS -> "group " + group + " cannot keep idempotency keys or accounts";
                    case CREATIONS -> "sequences cannot be created in one batch";
                    case REPLICAS -> "REPLICAS cannot be set to 3";
                    case STAMPS -> "this statement cannot run";
                    case INVARIANTS -> "a sequence cannot be marked as LOADING";
                    case PROTECTION -> "a sequence cannot be marked as PROTECTED";
                    case SUMMARIES -> "accounts cannot be summarized";
                    case LEADER_BLOCKS -> "a leader cannot take blocks";
                    case BUDGETS -> "a memory budget cannot be set";
                };
        return new Failure(
                SqlState.UPGRADE_INCOMPLETE,
                Retry.NEVER,
                what
                        + " until all nodes have confirmed that they support it: "
                        + ClusterVersion.describe(older),
                "",
                "Upgrade and start every node, then retry.",
                0);
    }

    /** The cluster has no slot map yet; nothing was executed. */
    public static Failure bootstrapping(String status) {
        return new Failure(
                SqlState.CANNOT_CONNECT_NOW,
                Retry.SAFE,
                "the cluster is not ready: " + status,
                "",
                "",
                0);
    }

    /** The nodes do not agree on today's date; this attempt was not executed. */
    public static Failure dateInDoubt(String why) {
        return new Failure(SqlState.CANNOT_CONNECT_NOW, Retry.SAFE, why, "", "", 0);
    }

    /** A queue is full; nothing was executed. */
    public static Failure overloaded(String what) {
        return new Failure(
                SqlState.INSUFFICIENT_RESOURCES,
                Retry.SAFE,
                what,
                "",
                "Retry after a short pause.",
                0);
    }

    /** The request may have been executed. A retry with the same request id gets the answer. */
    public static Failure unknown(String why) {
        return new Failure(
                SqlState.OUTCOME_UNKNOWN,
                Retry.UNKNOWN,
                why,
                "",
                "Retry with the same request id.",
                0);
    }

    /**
     * The failure for an exception. If a group did not answer, nothing was executed, because only
     * reads wait for groups in this way.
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
                    "Retry. If the error persists, check that a quorum of the nodes is running.",
                    0);
        } else if (cause instanceof RejectedExecutionException) {
            return overloaded("too many statements are waiting");
        }
        LOG.error("a statement failed in an unexpected way", cause);
        return of(SqlState.INTERNAL_ERROR, "internal error: " + cause);
    }
}
