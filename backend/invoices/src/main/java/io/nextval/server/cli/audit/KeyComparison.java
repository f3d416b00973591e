package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.ranges.RangeKeys;
import io.nextval.server.cli.documents.ranges.SummarizedRange;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.migration.TableNames;
import io.nextval.sql.model.Days;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides whether a number is on the document for which it was drawn. One thread. */
final class KeyComparison {
    private final TableRows tables;
    private final KnownNames known;
    private final boolean isIgnored;
    private final Set<String> withoutKeyColumn = new TreeSet<>();
    private final Set<Integer> askedForNames = new HashSet<>();
    private boolean hasIdsForKeys;

    /** How a document's key or id relates to the key of its account. */
    enum Match {
        SAME,
        DIFFERENT,
        /** The document has a key, and the account has none. */
        UNKNOWN_TO_ACCOUNT,
        NOT_COMPARED
    }

    KeyComparison(TableRows tables, KnownNames known, KeyOptions options) {
        this.tables = tables;
        this.known = known;
        isIgnored = options.isIgnored();
        options.prefixes().forEach(prefix -> known.addPossibleName(prefix.replaceFirst(":$", "")));
    }

    boolean isIgnored() {
        return isIgnored;
    }

    Match compare(NumberedDocument document, ReportedAccount account) {
        if (isIgnored) {
            return Match.NOT_COMPARED;
        } else if (document.table() != NumberedDocument.EXPORT) {
            return compareRow(document, account);
        } else if (account.key().isEmpty()) {
            return document.key().isEmpty() ? Match.NOT_COMPARED : Match.UNKNOWN_TO_ACCOUNT;
        } else if (known.hasIdForUuid(document) && RowKey.uuidOf(account.key()) != null) {
            hasIdsForKeys = true;
            return Match.NOT_COMPARED;
        } else if (document.keyOrId().isEmpty()) {
            return Match.NOT_COMPARED;
        }
        return document.hasOtherKeyThan(account) ? Match.DIFFERENT : Match.SAME;
    }

    /** A described table never has the keys that an application has chosen. */
    private Match compareRow(NumberedDocument row, ReportedAccount account) {
        RowKey key = RowKey.parse(account.key());
        DescribedTable table = tables.table(row);
        if (key == null) {
            return Match.NOT_COMPARED;
        }
        boolean isKeyed = key.name().equals(RowKey.KEYED);
        if (isKeyed && table.hasKeyColumn()) {
            return row.rowKey().equals(NumberedDocument.rowKeyOf(account.key()))
                    ? Match.SAME
                    : Match.DIFFERENT;
        } else if (KnownNames.isSameId(key.id(), row.id())) {
            return Match.SAME;
        } else if (isKeyed) {
            withoutKeyColumn.add(table.name());
            return Match.NOT_COMPARED;
        }
        return Match.DIFFERENT;
    }

    /** If no known name gives the digest, this asks each table once for its present name. */
    RangeKeys.Outcome compare(SummarizedRange range) {
        RangeKeys.Outcome outcome = range.compareKeys(known);
        if (outcome != RangeKeys.Outcome.DIFFERENT && outcome != RangeKeys.Outcome.UNKNOWN_NAME) {
            return outcome;
        }
        boolean hasNewNames = false;
        for (NumberedDocument row : range.documents().toList()) {
            if (row.table() != NumberedDocument.EXPORT && askedForNames.add(row.table())) {
                try {
                    TableNames.possible(tables.table(row).table()).forEach(known::addPossibleName);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                hasNewNames = true;
            }
        }
        return hasNewNames ? range.compareKeys(known) : outcome;
    }

    /** Says what to do if the keys of a range differ for a harmless reason. */
    String advice(SummarizedRange range) {
        List<NumberedDocument> rows = range.documents().toList();
        boolean lacksKeyColumn =
                rows.stream()
                        .anyMatch(
                                row ->
                                        row.table() != NumberedDocument.EXPORT
                                                && !tables.table(row).hasKeyColumn());
        boolean hasIds =
                rows.stream()
                        .anyMatch(
                                row ->
                                        row.rowKey().isEmpty()
                                                && (!row.id().isEmpty() || row.hasSerialIdAsKey()));
        return (lacksKeyColumn
                        ? "If the table has a key column, add key-column to its description. "
                        : "")
                + (hasIds
                        ? "If the keys had a prefix that no account shows any more, add --key-prefix. "
                        : "")
                + "If the rows have got other keys or ids on purpose, add --ignore-keys";
    }

    /** Fails the audit for each table whose description hides the keys of its rows. */
    void addUnchecked(AuditReport report) {
        for (String table : withoutKeyColumn) {
            report.addUnchecked(
                    new Finding(
                            "no key column",
                            "",
                            Days.NONE,
                            null,
                            "",
                            "",
                            table
                                    + ": its numbers were drawn with the keys of its rows; add key-column to its description, or add --ignore-keys if that column was dropped"));
        }
    }

    void describe(AuditReport report) {
        if (isIgnored) {
            report.note(
                    "The audit ran with --ignore-keys, so it does not show that each number is on the document for which it was drawn.");
        } else if (hasIdsForKeys) {
            report.note(
                    "The numbers were drawn with the UUIDs of a key column; to compare them, select that column in place of the id.");
        }
    }
}
