package io.nextval.server.instruments;

import java.util.Locale;

/** The kind of a client's call. */
public enum CallKind {
    /** A draw that the caller waits for. */
    NEXT,
    /** A reservation of a block of a CACHE sequence. */
    RESERVE,
    SETVAL,
    /** A SQL statement to compile, prepare or execute. */
    SQL,
    /** The registration of a client session with a group. */
    REGISTER,
    OTHER;

    /** Returns the label value in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
