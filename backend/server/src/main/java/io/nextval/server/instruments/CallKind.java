package io.nextval.server.instruments;

import java.util.Locale;

/** What a client's call asks for. */
public enum CallKind {
    /** Numbers, for callers that wait for them. */
    NEXT,
    /** A block of a sequence with CACHE. */
    RESERVE,
    SETVAL,
    /** A text: to be compiled, prepared or executed. */
    SQL,
    /** A program's first call at a group. */
    REGISTER,
    OTHER;

    /** As it is called in figures. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
