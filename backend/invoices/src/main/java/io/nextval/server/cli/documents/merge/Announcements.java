package io.nextval.server.cli.documents.merge;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.cli.migration.TableKeys;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which numbers a {@link DocumentMerge} leaves open, so that the application's listener
 * still hears of their documents. Not thread-safe.
 *
 * <p>The driver's numbering <em>announces</em> a document, which means that it calls the listener,
 * only while the document's number is open under the key of its row. If the merge settled every
 * number that it finds on a document, it would cancel those calls. So it keeps such a number open
 * ({@link #withAccount}), or opens it again if the account is lost ({@link #withLostAccount}). If
 * it can do neither, it lists the document in an {@link UnannouncedFile}.
 *
 * <p>A number without a document is normally a sign of missing documents. {@link #isAwaited} and
 * {@link #returnsToItsRow} recognize those that the numbering is still going to store.
 */
final class Announcements implements Closeable {
    private final FirstAccounts firstAccounts;
    private final KnownNames known;
    private final UnannouncedFile unannounced;
    private final AnnouncementReport report = new AnnouncementReport();

    /** The keys of the rows that have a UUID in a key column. */
    private KeyedRows keyedRows = new KeyedRows(List.of());

    /** The keys of the other rows, which consist of the table's name and the row's id. */
    private TableKeys inferredKeys = new TableKeys(List.of());

    private boolean hasTables;
    private boolean hasExports;
    private List<DescribedTable> withWaitingRows = List.of();

    /** Why a number must not be opened again, even if the key of its row is known. */
    private enum Obstacle {
        PROBABLY_OLD("it is probably older than the first account"),
        PERIOD_CLOSED("its period is closed");

        final String cause;

        Obstacle(String cause) {
            this.cause = cause;
        }
    }

    Announcements(QualifiedName name, FirstAccounts firstAccounts, KnownNames known) {
        this.firstAccounts = firstAccounts;
        this.known = known;
        this.unannounced = new UnannouncedFile(name);
    }

    /**
     * Learns the keys of the tables' rows. Call it before any other method.
     *
     * @param sources the number of tables and exports together
     */
    void survey(List<UnnumberedRows> tables, int sources, DocumentJoin join) throws IOException {
        hasTables = !tables.isEmpty();
        hasExports = tables.size() < sources;
        withWaitingRows =
                tables.stream()
                        .filter(table -> table.waitingCount() > 0)
                        .map(UnnumberedRows::source)
                        .toList();
        if (hasTables) {
            inferredKeys = new TableKeys(tables);
            join.visit(inferredKeys);
            inferredKeys.resolve();
            keyedRows = new KeyedRows(tables);
            join.visit(keyedRows);
            keyedRows.resolve();
        }
    }

    /** Returns a document that has an account, with the state that its number must get. */
    NumberedDocument withAccount(NumberedDocument document, ReportedAccount account) {
        if (account.state() != Account.State.OPEN || document.state() != Account.State.SETTLED) {
            return document;
        }
        RowKey drawnFor = RowKey.parse(account.key());
        if (drawnFor == null) { // the numbering has not drawn it, so no call is pending
            return document;
        }
        String rowKey = NumberedDocument.rowKeyOf(account.key());
        if (isRowOf(document, rowKey, drawnFor.id())) {
            return open(document, document.key());
        }
        // If the number stayed open, the row that the key names would get it too.
        unannounced.add(
                document,
                "its number was drawn for the "
                        + (rowKey.isEmpty() ? "id " : "key ")
                        + drawnFor.id());
        return document;
    }

    /** Compares the row keys if both exist, and otherwise the ids. A missing id matches any. */
    private static boolean isRowOf(NumberedDocument document, String rowKey, String id) {
        if (!rowKey.isEmpty() && !document.rowKey().isEmpty()) {
            return rowKey.equals(document.rowKey());
        }
        return document.id().isEmpty() || KnownNames.isSameId(document.id(), id);
    }

    /**
     * Returns a document whose account is lost, with the key and the state that its number must
     * get.
     *
     * @param ofUnknownCounter whether the records lack its counter
     * @param isClosed whether its period is closed, and so must have no open number
     */
    NumberedDocument withLostAccount(
            NumberedDocument document, boolean ofUnknownCounter, boolean isClosed) {
        Obstacle obstacle = null;
        if (ofUnknownCounter && firstAccounts.seemsOld(document)) {
            obstacle = Obstacle.PROBABLY_OLD;
        } else if (isClosed) {
            obstacle = Obstacle.PERIOD_CLOSED;
        }
        return document.rowKey().isEmpty()
                ? reopenWithoutRowKey(document, obstacle)
                : reopenWithRowKey(document, obstacle);
    }

    private NumberedDocument reopenWithRowKey(
            NumberedDocument document, @Nullable Obstacle obstacle) {
        String key = keyedRows.newKey(document);
        if (obstacle != null) {
            unannounced.add(document, obstacle.cause);
            return document.as(key, Account.State.SETTLED);
        }
        return open(document, key);
    }

    private NumberedDocument reopenWithoutRowKey(
            NumberedDocument document, @Nullable Obstacle obstacle) {
        if (document.state() != Account.State.SETTLED) {
            return document;
        }
        if (!mayComeFromNumbering(document)) {
            if (document.key().isEmpty() && !known.hasOtherKeys()) {
                report.countOfUnknownOrigin();
            }
            return document;
        }
        if (obstacle != null) {
            unannounced.add(document, obstacle.cause);
            return document;
        }
        if (hasKeyOfNumbering(document)) {
            return open(document, document.key());
        }
        if (isOfTable(document) && inferredKeys.hasKeyFor(document)) {
            return open(document, inferredKeys.newKey(document));
        }
        boolean hasKeyOfApplication = !document.key().isEmpty() && known.hasOtherKeys();
        if (!hasKeyOfApplication) {
            unannounced.add(document, "the key of its row is unknown");
        }
        return document;
    }

    /** Whether the document, the other sources or the records show that the numbering is in use. */
    private boolean mayComeFromNumbering(NumberedDocument document) {
        return isOfTable(document)
                || hasKeyOfNumbering(document)
                || hasTables
                || known.hasRowKeys();
    }

    private static boolean isOfTable(NumberedDocument document) {
        return document.table() != NumberedDocument.EXPORT;
    }

    private static boolean hasKeyOfNumbering(NumberedDocument document) {
        return RowKey.parse(document.key()) != null;
    }

    private NumberedDocument open(NumberedDocument document, String key) {
        report.countOpen();
        return document.as(key, Account.State.OPEN);
    }

    /**
     * Whether a settled number without a document has the key of a row that has lost it. The report
     * counts each such number, so ask only once.
     */
    boolean returnsToItsRow(ReportedAccount account) {
        boolean returns = keyedRows.isAwaited(account);
        if (returns) {
            report.countReturning();
        }
        return returns;
    }

    /**
     * Whether the numbering has drawn an open number without a document for a row that still waits.
     * The report counts each such number, so ask only once.
     *
     * @param rowsWithoutNumber how many the exports have
     */
    boolean isAwaited(
            ReportedAccount account, boolean counterHasDocuments, long rowsWithoutNumber) {
        boolean inTable = keyedRows.isAwaited(account) || inferredKeys.isAwaited(account);
        // An export cannot prove that the row waits. It must at least cover the counter, or have a
        // row without a number that no earlier open number has claimed.
        boolean plausibleInExport =
                hasExports
                        && RowKey.parse(account.key()) != null
                        && (counterHasDocuments || rowsWithoutNumber > report.awaited());
        if (inTable || plausibleInExport) {
            report.countAwaited();
            return true;
        }
        return false;
    }

    /**
     * Notes numbers that were drawn after the records, and are on no document. A waiting row has
     * probably drawn them, but so may a deleted row or another table. Only the operator can tell.
     */
    void skipped(long first, long last, String counter) {
        if (!withWaitingRows.isEmpty()) {
            report.addGap(first, last, counter);
        }
    }

    /**
     * Writes the file, if a document is listed, and returns the lines for the verdict.
     *
     * @param movesLog whether an event log continues beyond a margin
     */
    List<AnnouncementReport.Line> conclude(boolean movesLog) throws IOException {
        List<String> cautions = new ArrayList<>(keyedRows.cautions());
        cautions.addAll(inferredKeys.cautions());
        if (unannounced.count() > 0) {
            report.nameFile(unannounced.write(), unannounced.count());
        }
        List<AnnouncementReport.Line> lines = new ArrayList<>(report.lines(hasExports, cautions));
        for (DescribedTable table : withWaitingRows) {
            String action = movesLog ? OvertakenEvents.action(table, keyedRows) : null;
            if (action != null) {
                lines.add(new AnnouncementReport.Line(AnnouncementReport.Kind.ACTION, action));
            }
        }
        return lines;
    }

    @Override
    public void close() {
        unannounced.close();
    }
}
