package io.nextval.server.auditreport;

import java.util.Locale;

/** Writes counts in the sentences of a report. */
public final class Counts {
    private Counts() {}

    /** A count with its noun, as in "1 document" or "2,000 documents". */
    public static String of(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
