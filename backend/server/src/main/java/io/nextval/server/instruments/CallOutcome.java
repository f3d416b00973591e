package io.nextval.server.instruments;

import java.util.Locale;

/** How a client's call ended. */
public enum CallOutcome {
    OK,
    /** An error that a retry would get again. */
    REFUSED,
    /** The client should try another node or group, or retry here soon. */
    REDIRECTED,
    /** This node does not know the outcome; a retry with the same request id returns it. */
    UNKNOWN,
    /** The call was not executed, because a queue is full. */
    OVERLOADED,
    /** The call was not executed, because the group has no reachable leader. */
    UNAVAILABLE;

    /** Returns the label value in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
