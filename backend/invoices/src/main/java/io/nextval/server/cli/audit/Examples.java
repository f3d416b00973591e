package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;

import java.util.Locale;
import java.util.StringJoiner;

/** Counts findings that are no discrepancies, and keeps the first ones for a note. One thread. */
final class Examples {
    private static final int SHOWN_MAX = 20;

    private final StringJoiner shown = new StringJoiner("; ");
    private long count;

    void add(String example) {
        if (count++ <= SHOWN_MAX) {
            shown.add(count > SHOWN_MAX ? "..." : example);
        }
    }

    long count() {
        return count;
    }

    String shown() {
        return shown.toString();
    }

    /** Adds the note, unless there is no example. */
    void note(AuditReport report, String heading) {
        if (count > 0) {
            String total =
                    count > SHOWN_MAX ? String.format(Locale.ROOT, " (%,d in all)", count) : "";
            report.note(heading + total + ": " + shown + ".");
        }
    }
}
