package io.nextval.server.instruments;

import java.util.Locale;

/** The kind of a client's call. */
public enum CallKind {
    /** A draw that the caller waits for, whichever request carries it. */
    NEXT,
    /** A reservation of a block of a CACHE sequence. */
    RESERVE,
    SETVAL,
    /** A SQL statement to compile or prepare, or one to execute that is not a draw. */
    SQL,
    /** The registration of a client session with a group. */
    REGISTER,
    OTHER;

    /** Returns the label value in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
