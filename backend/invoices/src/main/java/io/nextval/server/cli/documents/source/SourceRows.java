package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Dates;
import io.nextval.server.cli.documents.cells.ExportStates;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.cli.documents.cells.Spelling;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows of one file or query. They wait in a temporary file, because a later row can decide what
 * an earlier date or key means. One thread.
 */
public final class SourceRows implements Closeable {

    /** More than any format prints. */
    private static final int CODE_CHARS_MAX = 4_096;

    private final String name;
    private final DocumentColumns columns;
    private final SequenceDefinition definition;
    private final Purpose purpose;
    private boolean mayLag;
    private final Runnable progress;
    private final SpillFile<List<String>> rows = new SpillFile<>(Codec.ROW);
    private final Dates dates;
    private final Map<Integer, Predicate<String>> unmappedStates = new TreeMap<>();
    private final Lines notes = new Lines();
    private final Lines withoutNumber = new Lines();
    private final Lines takenForVoid = new Lines();
    private final Set<String> warnings = new LinkedHashSet<>();
    private @Nullable Header header;
    private boolean ofFile = true;

    /** Null unless the source is a described table. */
    private @Nullable UnnumberedRows unnumbered;

    private boolean hasOddSpelling;
    private long unterminatedLine;
    private boolean endsWithinRow;

    /** The latest row of a database, and its label. */
    private long labelledLine;

    private String label = "";

    /** Reads the cell of a bare number. */
    interface NumberReader {
        long read(String cell) throws BadCell;
    }

    /** Counts rows, and remembers where the first ones are. */
    private final class Lines {
        private static final int SHOWN_MAX = 20;

        final StringJoiner first = new StringJoiner(", ");
        long count;

        void add(long line) {
            if (count++ <= SHOWN_MAX) {
                first.add(
                        count > SHOWN_MAX
                                ? "..."
                                : ofFile ? Long.toString(line) : "[" + label + "]");
            }
        }

        Stream<String> describe(String what) {
            return count == 0
                    ? Stream.empty()
                    : Stream.of(
                            what
                                    + ": "
                                    + count
                                    + (!ofFile ? " (" : count == 1 ? " (line " : " (lines ")
                                    + first
                                    + ")");
        }
    }

    /**
     * Creates an empty table.
     *
     * @param name of the file or the database, for messages
     * @param progress is called for each row
     */
    SourceRows(
            String name,
            DocumentColumns columns,
            SequenceDefinition definition,
            Purpose purpose,
            Runnable progress) {
        this.name = name;
        this.columns = columns;
        this.definition = definition;
        this.purpose = purpose;
        this.progress = progress;
        String zone = definition.numbering().zone();
        this.dates = new Dates(zone.isEmpty() ? columns.zone() : zone);
    }

    /** Makes these the rows of a described table, and returns where those without a number go. */
    UnnumberedRows describeAs(DescribedTable source) {
        unnumbered = new UnnumberedRows(source);
        return unnumbered;
    }

    @Nullable UnnumberedRows unnumbered() {
        return unnumbered;
    }

    /** Finds the columns, before the first row. */
    Header begin(List<String> names, boolean ofFile) throws BadCell {
        Header found = new Header(names, columns, purpose, ofFile);
        found.check(definition.numbering(), columns);
        header = found;
        this.ofFile = ofFile;
        if (found.isDateGuessed && definition.numbering().needsDate()) {
            warnings.add(
                    name
                            + ": the dates are taken from the column "
                            + LogText.quoted(names.get(found.date))
                            + "; --date-column names another one");
        }
        for (int i = 0; found.state < 0 && definition.accounts() && i < names.size(); i++) {
            Predicate<String> test = ExportStates.voidTest(names.get(i));
            if (test != null) {
                unmappedStates.put(i, test);
            }
        }
        if (found.state < 0 && !columns.states().mapped().isEmpty() && definition.accounts()) {
            warnings.add(
                    "warning: name the column of the states with --state-column, if there is one: "
                            + name
                            + " has no column state or status, so --states does not apply to it");
        }
        if (purpose == Purpose.RESTORE && definition.numbering().needsDate() && found.date < 0) {
            warnings.add(
                    "warning: add the dates if the documents have them: "
                            + name
                            + " has no column on_date, so a later document is dated by the first day that fits its text");
        }
        return found;
    }

    void add(List<String> cells, long line, NumberReader numbers) throws BadCell {
        add(cells, "", line, numbers);
    }

    /** Takes a row that may have a {@link NumberedDocument#rowKey}. */
    void add(List<String> cells, String rowKey, long line, NumberReader numbers) throws BadCell {
        Header at = header();
        String number = cells.get(at.number);
        String key = Header.cell(cells, at.key);
        if (!ofFile) {
            labelledLine = line;
            label = at.labelOf(cells);
        }
        if (number.isBlank() || isPlaceholder(number.strip())) {
            withoutNumber.add(line);
            return;
        } else if (number.length() > CODE_CHARS_MAX) {
            throw new BadCell(
                    "the number or code has more than "
                            + CODE_CHARS_MAX
                            + " characters; check that this is the right column");
        } else if (key.isBlank() && purpose == Purpose.RECONCILE) {
            throw new BadCell(
                    "the key is empty, and nextval reconcile loads only keys. If the number was drawn without a key, select the rows that have keys for this command, and then run nextval audit with all rows: it reports a number that could be issued again");
        }
        number = at.isCode ? number : Long.toString(numbers.read(number));
        String series = Header.cell(cells, at.series);
        String date = Header.cell(cells, at.date);
        dates.observe(date, day -> at.isCode && isCodeOn(day, series, cells.get(at.number)));
        hasOddSpelling |=
                !Spelling.isCanonical(key)
                        || !Spelling.isCanonical(series)
                        || (unnumbered == null
                                && !(Spelling.isAscii(series) && Spelling.isAscii(number)));
        List<String> row =
                new ArrayList<>(
                        List.of(
                                key,
                                number,
                                series,
                                date,
                                state(cells, line).name(),
                                Header.cell(cells, at.reason),
                                Long.toString(line),
                                rowKey));
        row.addAll(at.marksOf(cells, label));
        rows.add(row);
        progress.run();
    }

    /** No format gives a lone slash. A described table sorts out its own placeholder. */
    private boolean isPlaceholder(String cell) {
        return unnumbered == null && (cell.equals("/") || cell.equals(columns.placeholder()));
    }

    private Account.State state(List<String> cells, long line) throws BadCell {
        for (Map.Entry<Integer, Predicate<String>> column : unmappedStates.entrySet()) {
            String cell = Header.cell(cells, column.getKey());
            String title = header().names.get(column.getKey());
            if (title.equalsIgnoreCase("state") && cell.strip().equalsIgnoreCase("open")) {
                warnings.add(
                        "warning: add --state-column state if these numbers must stay open: "
                                + name
                                + " has rows whose state is open, and their numbers are settled too");
            } else if (column.getValue().test(cell)) {
                if (purpose != Purpose.AUDIT) {
                    throw new BadCell(
                            "the column "
                                    + LogText.quoted(title)
                                    + " says "
                                    + LogText.quoted(cell)
                                    + ", but the number would be settled, which is final; add --state-column "
                                    + LogText.quoted(title)
                                    + ", and map its values as in --states Paid=settled,Voided=void");
                }
                takenForVoid.add(line);
                return Account.State.VOID;
            }
        }
        return header().state < 0
                ? Account.State.SETTLED
                : columns.states().of(Header.cell(cells, header().state));
    }

    /** Counts a title, a total or a footer. */
    void skipNote(long line) {
        notes.add(line);
    }

    void warnAbout(Padding padding) {
        if (header().key >= 0) {
            warnings.addAll(padding.warnings(name, header().key, "key"));
        }
        if (definition.numbering().series() && header().series >= 0) {
            warnings.addAll(padding.warnings(name, header().series, "series"));
        }
    }

    /** Tells the user how the source was read. */
    void remark(String text) {
        warnings.add(name + ": " + text);
    }

    boolean hasFormat() {
        return !definition.numbering().format().isEmpty();
    }

    /** Whether the sequence's format can give a text on a given day. */
    private boolean isCodeOn(int day, String series, String text) {
        Numbering numbering = definition.numbering();
        CodeReading reading =
                CodeReading.nearest(
                        numbering,
                        numbering.series() ? Padding.strip(series) : "",
                        Padding.strip(text),
                        day);
        return reading != null
                && reading.text()
                        .equals(
                                numbering.codeIfKnown(
                                        reading.series(), day, day, reading.number()));
    }

    /** Whether the sequence's format can give a text. */
    boolean isCode(String text) {
        return CodeReading.nearest(definition.numbering(), "", text, Days.MIN) != null;
    }

    /**
     * Passes on the rows as documents, once.
     *
     * @param index of this source among those of the sequence
     * @throws StartupException naming the line, if a cell is invalid
     */
    void resolve(int index, KnownNames known, Documents.Sink to) {
        boolean hasPairs = purpose == Purpose.RECONCILE && unnumbered == null;
        if (rows.size() == 0 && hasPairs) {
            throw wrong(0, new BadCell("it has no row with a key and a number"));
        }
        DocumentCells cells =
                new DocumentCells(
                        definition.numbering(),
                        header(),
                        dates,
                        known,
                        name,
                        index,
                        unnumbered == null ? null : unnumbered.source(),
                        columns.lineItems());
        boolean respells = hasOddSpelling && !columns.verbatim();
        if (respells) {
            forEachRow(cells, cells::observeSeries);
            forEachRow(cells, cells::observeKey);
        }
        Documents.Sink sink =
                unnumbered == null && hasRowIds(cells, known)
                        ? new RowIds(NumberedDocument.EXPORT, to)
                        : to;
        forEachRow(cells, row -> cells.read(row, respells, hasPairs, sink));
        warnings.addAll(cells.warnings());
    }

    /** Whether the key column has ids, as in {@code SELECT id AS key} of a numbered table. */
    private boolean hasRowIds(DocumentCells cells, KnownNames known) {
        if (header().key >= 0 && known.hasRowKeys() && !known.hasOtherKeys()) {
            for (List<String> row : rows) {
                if (cells.hasRowId(row)) {
                    return true;
                }
            }
        }
        return false;
    }

    private interface RowStep {
        void take(List<String> row) throws BadCell;
    }

    private void forEachRow(DocumentCells cells, RowStep step) {
        for (List<String> row : rows) {
            try {
                step.take(row);
            } catch (BadCell e) {
                throw wrong(cells.where(row), e);
            }
        }
    }

    /** The rows that are no documents, and what may not be what the user meant. */
    Stream<String> remarks() {
        return Stream.of(
                        notes.describe(name + ": titles, totals and footers left out"),
                        withoutNumber.describe(
                                name
                                        + ": rows without a number, such as drafts and documents that wait for one, left out"),
                        takenForVoid.describe(
                                name
                                        + ": rows taken for void by a status that --states does not map"),
                        unnumbered == null ? Stream.<String>empty() : unnumbered.remarks().stream(),
                        warnings.stream())
                .flatMap(lines -> lines);
    }

    SequenceDefinition definition() {
        return definition;
    }

    /**
     * Takes a numbered row of a described table that gives no document. Only an audit can go on.
     */
    void addUnreadable(UnnumberedRows.Row row) {
        UnnumberedRows others = Objects.requireNonNull(unnumbered);
        if (purpose != Purpose.AUDIT) {
            throw wrong(others.where(row), new BadCell(row.problem()));
        }
        others.addUnreadable(row);
    }

    DocumentColumns columns() {
        return columns;
    }

    Header header() {
        return Objects.requireNonNull(header);
    }

    /**
     * Notes a last row without a line ending. Some programs write none, so that alone is no doubt.
     *
     * @param incomplete whether the row lacks cells too
     */
    void lacksLineEnding(long line, boolean incomplete) {
        unterminatedLine = line;
        endsWithinRow = incomplete;
    }

    /** What may hide a lost document, although it is usually harmless. */
    Stream<String> cautions() {
        return Stream.concat(
                Stream.concat(
                        unnumbered == null ? Stream.empty() : unnumbered.cautions(),
                        withoutNumber.describe(
                                name
                                        + " has rows without a number, which must be drafts or wait for one")),
                unterminatedLine == 0
                        ? Stream.empty()
                        : Stream.of(
                                name
                                        + ":"
                                        + unterminatedLine
                                        + " has no line ending. Check that the file is not truncated."));
    }

    Optional<String> signOfLoss() {
        return rows.size() == 0
                ? Optional.of(name + " has no documents").filter(sign -> unnumbered == null)
                : !endsWithinRow || purpose != Purpose.RESTORE
                        ? Optional.empty()
                        : Optional.of(
                                name
                                        + ":"
                                        + unterminatedLine
                                        + " is incomplete and has no line ending, so the file may be truncated");
    }

    boolean hasStates() {
        return unnumbered != null || header().state >= 0 || !unmappedStates.isEmpty();
    }

    long withoutNumber() {
        return withoutNumber.count;
    }

    StartupException wrong(long line, BadCell problem) {
        boolean known = line != 0 && (ofFile || line == labelledLine);
        return wrong(known ? NumberedDocument.where(name, line, label) : name, problem);
    }

    private StartupException wrong(String where, BadCell problem) {
        return StartupException.usage(
                where
                        + ": "
                        + problem.getMessage()
                        + (purpose == Purpose.AUDIT ? "" : ". Nothing was changed"));
    }

    @Override
    public void close() {
        rows.close();
        if (unnumbered != null) {
            unnumbered.close();
        }
    }

    /** Notes that the user has said that the database may lack rows. */
    void allowLag() {
        mayLag = true;
    }

    /** Whether a replica must be refused, because counters continue directly after these rows. */
    boolean needsAllRows() {
        return movesCounters() && !mayLag;
    }

    boolean movesCounters() {
        return purpose == Purpose.RESTORE;
    }
}
