package io.nextval.server.cli.audit;

import io.nextval.numbering.KeyedDraws;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.ReportScope;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Decides which accounts and documents are discrepancies, and adds them to a report. One thread.
 */
final class Comparison implements DocumentJoin.Visitor {
    static final String NO_ACCOUNT = "document without an account";

    private final AuditReport report;
    private final ReportScope scope;
    private final DocumentJoin join;
    private final AccountReader reader;

    private final long beganMillis;
    private final long oldBeforeMillis;

    /** Whether the latest document is void; an account follows its document. */
    private boolean documentIsVoid;

    Comparison(
            AuditReport report,
            ReportScope scope,
            DocumentJoin join,
            AccountReader reader,
            long beganMillis,
            long oldBeforeMillis) {
        this.report = report;
        this.scope = scope;
        this.join = join;
        this.reader = reader;
        this.beganMillis = beganMillis;
        this.oldBeforeMillis = oldBeforeMillis;
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        if (!scope.includes(account)) {
            return;
        }
        if (account.state() == Account.State.SETTLED
                && !hasDocument
                && account.endedMillis() < beganMillis) {
            add(
                    "settled number without a document",
                    account,
                    "settled" + at(account.endedMillis(), account.endedBy()));
        } else if (account.state() == Account.State.OPEN
                && account.drawnMillis() <= oldBeforeMillis) {
            add(
                    "old open number",
                    account,
                    "drawn"
                            + at(account.drawnMillis(), account.drawnBy())
                            + (hasDocument
                                    ? (documentIsVoid
                                            ? "; its document is void, so void it"
                                            : "; its document exists, so settle it")
                                    : "; it has no document, so repeat the request or void it"));
        }
    }

    private String at(long millis, String user) {
        return (millis == 0 ? "" : " at " + report.time(millis))
                + (user.isEmpty() ? "" : " by " + user);
    }

    @Override
    public void document(Document document, @Nullable ReportedAccount account) {
        documentIsVoid = document.state() == Account.State.VOID;
        if (account == null
                ? !scope.includes(document.day()) || isForgotten(document)
                : !scope.includes(account)
                        && (document.day() == Days.NONE || !scope.includes(document.day()))) {
            return;
        }
        if (account == null) {
            add(NO_ACCOUNT, document, "the number was not drawn since the sequence keeps accounts");
        } else if (account.state() == Account.State.SKIPPED) {
            add(
                    NO_ACCOUNT,
                    document,
                    "the number was skipped ("
                            + account.reason()
                            + "); nextval reconcile adds its account");
        } else if (!document.code().isEmpty()
                && !account.code().isEmpty()
                && !document.code().equals(account.code())) {
            add(NO_ACCOUNT, document, "its number was issued as " + account.code());
        } else if (account.state() == Account.State.VOID
                && document.state() != Account.State.VOID) {
            add(
                    "void number on a document",
                    document,
                    "voided"
                            + at(account.endedMillis(), account.endedBy())
                            + ": "
                            + account.reason());
        } else if (account.state() == Account.State.SETTLED
                && document.state() == Account.State.VOID) {
            add(
                    "settled number on a void document",
                    document,
                    "settled" + at(account.endedMillis(), account.endedBy()));
        } else if (!document.key().isEmpty()
                && !account.key().isEmpty()
                && !KeyedDraws.Call.isAttemptOf(document.key(), account.key())) {
            add("different key", document, "the number was drawn with the key " + account.key());
        }
    }

    private boolean isForgotten(Document document) {
        return reader.isForgotten(document.series(), join.period(document), document.number());
    }

    @Override
    public void duplicate(Document document, Document first) {
        if (scope.includes(document.day()) || scope.includes(first.day())) {
            add("duplicate", document, first.where() + " has the same number");
        }
    }

    private void add(String problem, ReportedAccount account, String detail) {
        report.addDiscrepancy(
                problem,
                account.series(),
                account.period(),
                account.number(),
                account.code(),
                account.key(),
                detail);
    }

    private void add(String problem, Document document, String detail) {
        String code =
                document.code().isEmpty()
                        ? scope.numbering()
                                .codeIfKnown(
                                        document.series(),
                                        join.period(document),
                                        document.day(),
                                        document.number())
                        : document.code();
        report.addDiscrepancy(
                problem,
                document.series(),
                join.period(document),
                document.number(),
                Objects.requireNonNullElse(code, ""),
                document.key(),
                document.where() + ": " + detail);
    }
}
