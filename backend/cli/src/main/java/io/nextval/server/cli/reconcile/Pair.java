package io.nextval.server.cli.reconcile;

import io.nextval.sql.Days;

/**
 * A number that an application has stored, and its idempotency key.
 *
 * @param line where its row begins in the file
 * @param series empty unless the sequence has series
 * @param day the date of the document, if the sequence needs one; see {@link Days}
 */
public record Pair(String key, long number, long line, String series, int day) {
    /** A pair of a sequence without counters. */
    public Pair(String key, long number, long line) {
        this(key, number, line, "", Days.NONE);
    }
}
