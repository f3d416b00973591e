package io.nextval.rules;

/** The length of a period. Logs and snapshots store the position. */
public enum Per {
    NONE,
    YEAR,
    MONTH,
    DAY,
    WEEK
}
