package io.nextval.server.auditreport;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The text around a report's tables.
 *
 * @param verdict the result, and whatever limits it
 * @param notes the scope, and what was compared
 */
record ReportText(
        String title, Grade grade, String verdict, List<String> notes, boolean hasSummaries) {

    /** The terms of the tables, with their meanings. */
    private static final List<Map.Entry<String, String>> LEGEND =
            List.of(
                    Map.entry(
                            "settled",
                            "The application has stored a document with this number. This is final."),
                    Map.entry(
                            "void",
                            "The number was issued, and then withdrawn for the stated reason. It is never used again."),
                    Map.entry(
                            "skipped",
                            "The sequence passed over the number for the stated reason, such as a restore."),
                    Map.entry(
                            "open", "The number was issued, and is neither settled nor void yet."),
                    Map.entry(
                            "unrecorded",
                            "The numbers jump without a record, for example because their step was changed."),
                    Map.entry(
                            "account",
                            "The record of one number: its state, who drew and who settled or voided (ended) it, and when."),
                    Map.entry(
                            "counter",
                            "The numbers of one series and period. Gaps are sought between its first and its last number."),
                    Map.entry(
                            "key",
                            "The application's reference for a document, such as that of its order."),
                    Map.entry(
                            "discrepancy",
                            "A document that disagrees with its account, or one that is missing or repeated."));

    private static final Map.Entry<String, String> SUMMARIZED =
            Map.entry(
                    "summarized",
                    "Old settled numbers whose accounts were replaced by a range, with digests of their dates and keys. Its times are those of the first draw and the last settle.");

    /** The terms that this report may use, with their meanings. */
    List<Map.Entry<String, String>> legend() {
        return hasSummaries
                ? Stream.concat(LEGEND.stream(), Stream.of(SUMMARIZED)).toList()
                : LEGEND;
    }

    /** Decides the colour of the verdict. */
    enum Grade {
        PASSED,
        PENDING,
        FAILED
    }
}
