package io.nextval.sql.model;

import java.util.Locale;

/** Where a sequence's values are assigned, which decides what it guarantees. */
public enum Strictness {
    /** In the log: values are ordered, and a failure leaves no gap. */
    STRICT,

    /** In the leader's memory: values are ordered, and a failed leader leaves a gap. */
    ORDERED,

    /** In each driver's memory: values are only unique. */
    CACHED;

    /** The name that users see. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
