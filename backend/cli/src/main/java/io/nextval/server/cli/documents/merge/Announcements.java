package io.nextval.server.cli.documents.merge;

import io.nextval.numbering.RowKey;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.source.TableKeys;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.QualifiedName;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Keeps a {@link DocumentMerge} from cancelling the calls of a listener. The driver's numbering
 * announces a document only while its number is open under the key of its row. So such a number
 * stays open, a lost one is opened again, and a document for which neither is possible is listed in
 * a file. One thread.
 */
final class Announcements implements Closeable {
    private static final int GAPS_NAMED_MAX = 10;
    private static final String PROBABLY_OLD = "it is probably older than the first account";
    private static final String CLOSED = "its period is closed";

    private final List<String> gaps = new ArrayList<>();
    private final FirstAccounts first;
    private final KnownNames known;
    private final UnannouncedFile file;
    private TableKeys keys = new TableKeys(List.of());
    private KeyedRows keyed = new KeyedRows(List.of());
    private boolean hasTables;
    private boolean hasExports;
    private boolean hasWaitingRows;
    private long keptOpen;
    private long reopened;
    private long awaited;
    private long returning;
    private long withoutEvidence;

    Announcements(QualifiedName name, FirstAccounts first, KnownNames known) {
        this.first = first;
        this.known = known;
        this.file = new UnannouncedFile(name);
    }

    /** Learns the keys of the tables' rows, before any other call. */
    void survey(List<UnnumberedRows> tables, int sources, DocumentJoin join) throws IOException {
        hasTables = !tables.isEmpty();
        hasExports = tables.size() < sources;
        hasWaitingRows = tables.stream().anyMatch(table -> table.waitingCount() > 0);
        if (hasTables) {
            keys = new TableKeys(tables);
            join.visit(keys);
            keys.resolve();
            keyed = new KeyedRows(tables);
            join.visit(keyed);
            keyed.resolve();
        }
    }

    /** Returns a document that has an account, with the state that its number must get. */
    Document withAccount(Document document, ReportedAccount account) {
        boolean settles =
                account.state() == Account.State.OPEN && document.state() == Account.State.SETTLED;
        RowKey key = settles ? RowKey.parse(account.key()) : null;
        if (key == null) {
            return document;
        }
        String rowKey = Document.rowKeyOf(account.key());
        boolean isOwn =
                (rowKey.isEmpty() || document.rowKey().isEmpty())
                        ? (document.id().isEmpty() || KnownNames.isSameId(document.id(), key.id()))
                        : rowKey.equals(document.rowKey());
        if (isOwn) {
            keptOpen++;
            return document.as(document.key(), Account.State.OPEN);
        }
        // The key names another row, which must not get this number too.
        file.add(
                document,
                "its number was drawn for the " + (rowKey.isEmpty() ? "id " : "key ") + key.id());
        return document;
    }

    /**
     * Returns a document whose account is lost, with the key and the state that its number must
     * get.
     *
     * @param ofUnknownCounter whether the records lack its counter
     * @param isClosed whether its period is closed, and so must have no open number
     */
    Document withLostAccount(Document document, boolean ofUnknownCounter, boolean isClosed) {
        boolean isRow = document.table() != Document.EXPORT;
        boolean hasRowKey = RowKey.parse(document.key()) != null;
        if (!document.rowKey().isEmpty()) {
            return withOwnKey(document, ofUnknownCounter, isClosed);
        } else if (document.state() != Account.State.SETTLED) {
            return document;
        } else if (!isRow && !hasRowKey && !known.hasRowKeys() && !hasTables) {
            withoutEvidence += known.hasOtherKeys() || !document.key().isEmpty() ? 0 : 1;
            return document;
        } else if (ofUnknownCounter && first.seemsOld(document)) {
            file.add(document, PROBABLY_OLD);
            return document;
        } else if (isClosed) {
            file.add(document, CLOSED);
            return document;
        } else if (hasRowKey || (isRow && keys.hasKeyFor(document))) {
            reopened++;
            return document.as(
                    hasRowKey ? document.key() : keys.newKey(document), Account.State.OPEN);
        } else if (document.key().isEmpty() || !known.hasOtherKeys()) {
            file.add(document, "the key of its row is unknown");
        }
        return document;
    }

    private Document withOwnKey(Document document, boolean ofUnknownCounter, boolean isClosed) {
        boolean seemsOld = ofUnknownCounter && first.seemsOld(document);
        if (seemsOld || isClosed) {
            file.add(document, seemsOld ? PROBABLY_OLD : CLOSED);
            return document.as(keyed.newKey(document), Account.State.SETTLED);
        }
        reopened++;
        return document.as(keyed.newKey(document), Account.State.OPEN);
    }

    /** Whether a settled number without a document has the key of a row that has lost it. */
    boolean returnsToItsRow(ReportedAccount account) {
        boolean returns = keyed.isAwaited(account);
        returning += returns ? 1 : 0;
        return returns;
    }

    /**
     * Whether an open number without a document is no sign of missing documents, because the
     * numbering has drawn it for a row that still waits. An export cannot prove that, so it must
     * show that it covers the counter, or that it has a row without a number.
     *
     * @param rowsWithoutNumber of the exports
     */
    boolean isAwaited(
            ReportedAccount account, boolean counterHasDocuments, long rowsWithoutNumber) {
        boolean isAwaited =
                keyed.isAwaited(account)
                        || keys.isAwaited(account)
                        || (hasExports
                                && (counterHasDocuments || rowsWithoutNumber > awaited)
                                && RowKey.parse(account.key()) != null);
        awaited += isAwaited ? 1 : 0;
        return isAwaited;
    }

    /**
     * Notes numbers that were drawn after the records, and are on no document. A waiting row has
     * probably drawn them, but so may a deleted row or another table. Only the operator can tell.
     */
    void skipped(long first, long last, String counter) {
        if (hasWaitingRows && gaps.size() <= GAPS_NAMED_MAX) {
            gaps.add(
                    gaps.size() == GAPS_NAMED_MAX
                            ? "and more"
                            : first + (first == last ? "" : " to " + last) + " of " + counter);
        }
    }

    /** Whether a line of {@link #conclude} asks the operator for something. */
    static boolean needsAction(String line) {
        return !line.startsWith("No action is needed");
    }

    /** Writes the file, if a document is listed, and returns the lines of the verdict. */
    List<String> conclude() throws IOException {
        List<String> lines = new ArrayList<>();
        if (keptOpen + reopened > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "No action is needed for the documents whose numbers are open (%,d in all). The numbering announces and settles them at its start, so close no period until then. If you have a listener, it may hear of some again.",
                            keptOpen + reopened));
        }
        if (awaited > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            hasExports
                                    ? "Check that the export is current. Open numbers that are on no document, and that the numbering stores if their rows still wait: %,d."
                                    : "No action is needed for the open numbers whose rows still wait, because the numbering stores them: %,d.",
                            awaited));
        }
        if (returning > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "No action is needed for the rows that have lost their numbers, because the numbering stores these again: %,d.",
                            returning));
        }
        if (!gaps.isEmpty()) {
            lines.add(
                    "To close a gap, follow docs/incidents/restore.md#close-a-gap before you start the numbering. Rows wait for numbers, and may have drawn these skipped ones: "
                            + String.join("; ", gaps)
                            + ".");
        }
        if (file.count() > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "warning: check whether your listener has handled the documents that are settled without a call to it: %,d. They are listed in %s",
                            file.count(),
                            file.write()));
        }
        if (withoutEvidence > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "If the newer documents were numbered after their commit, give their table with --table-file instead. Otherwise no listener is called for them: %,d.",
                            withoutEvidence));
        }
        Stream.concat(keyed.cautions().stream(), keys.cautions().stream())
                .forEach(caution -> lines.add("warning: " + caution));
        return lines;
    }

    @Override
    public void close() {
        file.close();
    }
}
