package io.nextval.server.instruments;

import java.util.Locale;

/** How a client's call ended. */
public enum CallOutcome {
    OK,
    /** An error that the same call would get again. */
    REFUSED,
    /** Another node or group is to be asked, or the same one again soon. */
    REDIRECTED,
    /** This node cannot tell whether it was done; the ticket does. */
    UNKNOWN,
    /** Nothing was done, as too much waits already. */
    OVERLOADED,
    /** Nothing was done, as the group has no leader that answers. */
    UNAVAILABLE;

    /** As it is called in figures. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
