package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

/** Counts what only one of an account and its document has, for the verdict. One thread. */
final class NotCompared {
    private final Numbering numbering;
    private long texts;
    private long dates;
    private long keys;

    NotCompared(Numbering numbering) {
        this.numbering = numbering;
    }

    /** The dates and keys of summarized numbers are counted by their ranges instead. */
    void add(NumberedDocument document, ReportedAccount account, boolean keyCompared) {
        texts += !numbering.format().isEmpty() && document.code().isEmpty() ? 1 : 0;
        if (account.state() != Account.State.SUMMARIZED) {
            dates += account.day() != Days.NONE && !document.hasDateToCompare(account) ? 1 : 0;
            keys += !account.key().isEmpty() && !keyCompared ? 1 : 0;
        }
    }

    /**
     * Adds its counts to the report, with what the sources lack as a whole.
     *
     * @param declaredLineItems the rows that would be duplicates without {@code --line-items}
     */
    void describe(AuditReport report, Documents sources, long declaredLineItems) {
        name(report, "the dates of ", dates, "document", "");
        if (!numbering.needsDate() && sources.haveDates()) {
            report.notCompared("the dates, of which the sequence records none");
        }
        name(report, "the keys of ", keys, "document", "");
        name(report, "the texts of ", texts, "document", "");
        if (!sources.haveStates()) {
            report.notCompared("the states of the rows, which all count as issued");
        }
        name(report, "", sources.withoutNumber(), "row", " without a number");
        name(
                report,
                "",
                declaredLineItems,
                "row",
                " that only --line-items tells from a duplicate");
        if (dates > 0 && !sources.haveDates()) {
            report.note("No column of dates was found; name it with --date-column.");
        }
    }

    private static void name(
            AuditReport report, String before, long count, String noun, String after) {
        if (count > 0) {
            report.notCompared(before + Counts.of(count, noun) + after);
        }
    }
}
