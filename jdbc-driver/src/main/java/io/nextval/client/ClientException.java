package io.nextval.client;

import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

/** The failure of a call: its SQLSTATE, its message, and whether a retry is safe. */
public final class ClientException extends Exception {
    private static final long serialVersionUID = 1L;

    /** No leader of a group answered in time; the connection remains usable. */
    public static final String NO_ANSWER = "NV001";

    /** A call that changes state other than by drawing got no response; its outcome is unknown. */
    public static final String MAYBE_DONE = "08007";

    /** The end of the message for an unanswered call that may have drawn numbers. */
    public static final String PERHAPS_DRAWN = "outcome unknown: numbers may have been consumed";

    /** The end of the message for any other unanswered call that may have been executed. */
    public static final String PERHAPS_EXECUTED =
            "outcome unknown: the statement may have been executed";

    /** The end of the message for an unanswered call that drew no number. */
    public static final String NOTHING_DRAWN = "no number was consumed";

    /** The end of the message for any other unanswered call that was not executed. */
    public static final String NOTHING_DONE = "nothing was executed";

    private final String sqlState;
    private final Retry retry;
    private final String detail;
    private final String hint;
    private final int position;

    public ClientException(String sqlState, Retry retry, String message) {
        this(new Failure(sqlState, retry, message, "", "", 0));
    }

    public ClientException(Failure failure) {
        super(failure.message());
        this.sqlState = failure.sqlState();
        this.retry = failure.retry();
        this.detail = failure.detail();
        this.hint = failure.hint();
        this.position = failure.position();
    }

    /** Copies an error for another caller that it also affects. */
    public ClientException(ClientException shared) {
        this(
                new Failure(
                        shared.sqlState,
                        shared.retry,
                        String.valueOf(shared.getMessage()),
                        shared.detail,
                        shared.hint,
                        shared.position));
        initCause(shared);
    }

    public ClientException(String sqlState, Retry retry, String message, Throwable cause) {
        this(sqlState, retry, message);
        initCause(cause);
    }

    /** Returns this error with the detail and the hint of the refusal that has caused it. */
    public ClientException causedBy(Failure refusal) {
        String text = String.valueOf(getMessage());
        ClientException whole =
                new ClientException(
                        new Failure(sqlState, retry, text, refusal.detail(), refusal.hint(), 0));
        whole.initCause(new ClientException(refusal));
        return whole;
    }

    /** Returns this error with another message, and a position in the SQL text (0 for none). */
    public ClientException at(String message, int place) {
        ClientException placed =
                new ClientException(new Failure(sqlState, retry, message, detail, hint, place));
        placed.initCause(this);
        return placed;
    }

    /**
     * Returns this error as the failure of a larger operation that was partly executed, as {@code
     * done} describes. The result does not claim that a retry is safe or that nothing was executed.
     */
    public ClientException after(String done) {
        String text = String.valueOf(getMessage());
        boolean definite = retry == Retry.NEVER;
        if (text.endsWith(NOTHING_DRAWN)) {
            text = text.substring(0, text.length() - NOTHING_DRAWN.length()) + done;
        } else if (text.endsWith(NOTHING_DONE)) {
            text = text.substring(0, text.length() - NOTHING_DONE.length()) + done;
        } else if (!definite) {
            text = text + "; " + done;
        }
        String more = detail.isEmpty() ? done : detail + "; " + done;
        ClientException whole =
                new ClientException(
                        new Failure(
                                sqlState,
                                definite ? retry : Retry.UNKNOWN,
                                text,
                                definite ? more : detail,
                                hint,
                                position));
        whole.initCause(this);
        return whole;
    }

    /**
     * Returns this error as the failure of a text with several statements.
     *
     * @param offset where the failed statement begins in the text
     * @param done describes what was executed before it, or is empty; if it is not empty, a retry
     *     of the text is not safe
     */
    public ClientException within(int offset, String done) {
        boolean definite = retry == Retry.NEVER;
        String text = String.valueOf(getMessage());
        String more = detail.isEmpty() ? done : detail + "; " + done;
        ClientException whole =
                new ClientException(
                        new Failure(
                                sqlState,
                                definite || done.isEmpty() ? retry : Retry.UNKNOWN,
                                definite || done.isEmpty() ? text : text + "; " + done,
                                definite && !done.isEmpty() ? more : detail,
                                hint,
                                position == 0 ? 0 : position + offset));
        whole.initCause(this);
        return whole;
    }

    /** Returns the message without its outcome, for a call whose own outcome is unknown. */
    public String problem() {
        return String.valueOf(getMessage()).replace("; " + NOTHING_DONE, "");
    }

    public String sqlState() {
        return sqlState;
    }

    public Retry retry() {
        return retry;
    }

    /** More about the error, or empty. */
    public String detail() {
        return detail;
    }

    /** What to do about it, or empty. */
    public String hint() {
        return hint;
    }

    /** 1-based character offset into the SQL text, 0 for none. */
    public int position() {
        return position;
    }

    /** Returns whether a SQLSTATE means that the cluster has not answered. */
    public static boolean isNoAnswer(String sqlState) {
        return sqlState.matches("NV001|0800[167]|57P03");
    }

    /** Returns the error or its cause that says that the cluster has not answered; else null. */
    public static @Nullable ClientException unanswered(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof ClientException own && isNoAnswer(own.sqlState)) {
                return own;
            }
        }
        return null;
    }

    public static ClientException noAnswer(Deadline deadline, String reason, String outcome) {
        return new ClientException(
                NO_ANSWER,
                Retry.SAFE,
                "no answer within "
                        + deadline.timeoutNanos() / 1_000_000
                        + " ms ("
                        + reason
                        + "); "
                        + outcome);
    }

    /** Converts a failure or an unexpected response to an exception. */
    public static ClientException of(Frame answer) {
        return answer instanceof Failure failure
                ? new ClientException(failure)
                : new ClientException(
                        "08P01", Retry.UNKNOWN, "a server answered with an unexpected " + answer);
    }

    /** The caller has stopped waiting for a request that may have been sent. */
    public static ClientException cancelled() {
        String message = "canceling statement due to user request";
        return new ClientException(
                new Failure("57014", Retry.UNKNOWN, message, PERHAPS_EXECUTED, "", 0));
    }

    public static ClientException internal(Throwable bug) {
        return new ClientException("XX000", Retry.UNKNOWN, "internal driver error: " + bug, bug);
    }
}
