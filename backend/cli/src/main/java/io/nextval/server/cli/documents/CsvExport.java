package io.nextval.server.cli.documents;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;

import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads CSV as databases and accounting programs export it, and as spreadsheets save it. Whatever
 * could be misread is refused. One thread.
 */
final class CsvExport {

    private static final String SEPARATORS = ";\t,|";
    private static final int HEAD_CHARS_MAX = 1 << 16;

    /** The header is among so many rows. */
    private static final int HEAD_ROWS = 50;

    private static final Pattern DECLARED =
            Pattern.compile("\"?sep=(.)\"?\\R", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    private final DocumentTable table;
    private final Padding padding = new Padding();
    private final Set<String> thousands = new HashSet<>();
    private final Map<String, Long> ambiguousLines = new HashMap<>();
    private long linesBefore;
    private char separator;
    private char lastChar;
    private @Nullable Row last;
    private boolean lastIsDocument;

    /** Where the row begins that is being read. */
    private long line;

    /** A row that is not blank. */
    private record Row(List<String> cells, long line) {
        /** The count of cells without the blank ones at the end. */
        int width() {
            int used = cells.size();
            while (cells.get(used - 1).isBlank()) {
                used--;
            }
            return used;
        }

        List<String> names() {
            return cells.stream().limit(width()).map(Cells::text).map(Padding::unpadded).toList();
        }

        long filled() {
            return cells.stream().filter(cell -> !cell.isBlank()).count();
        }

        boolean hasNumber() {
            return cells.stream().anyMatch(cell -> Cells.number(cell) != null);
        }
    }

    CsvExport(DocumentTable table) {
        this.table = table;
    }

    /**
     * Reads the whole file into the table.
     *
     * @throws StartupException naming the line, if a row cannot be understood
     */
    void read(BufferedReader in) throws IOException {
        separator = separator(in);
        CsvReader<CsvRecord> records =
                CsvReader.builder()
                        .fieldSeparator(separator)
                        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .allowUnclosedQuote(false)
                        .ofCsvRecord(
                                new FilterReader(in) {
                                    @Override
                                    public int read(char[] chars, int offset, int length)
                                            throws IOException {
                                        int count = super.read(chars, offset, length);
                                        lastChar = count > 0 ? chars[offset + count - 1] : lastChar;
                                        return count;
                                    }
                                });
        try {
            read(records.iterator());
        } catch (BadCell e) {
            throw table.wrong(line, e);
        } catch (CsvParseException e) {
            boolean tooLong = (e + " " + e.getCause()).contains("buffer size");
            throw table.wrong(
                    line + 1,
                    new BadCell(
                            tooLong
                                    ? "a cell is longer than 16 million characters, here or below; leave that column out of the export, or close its quote"
                                    : "a quoted cell is not closed properly, here or below"));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void read(Iterator<CsvRecord> records) throws BadCell {
        List<Row> head = new ArrayList<>();
        for (Row row = next(records);
                row != null;
                row = head.size() < HEAD_ROWS ? next(records) : null) {
            head.add(row);
        }
        if (head.isEmpty()) {
            line = 0;
            throw new BadCell("the file is empty, and has no row of headers");
        }
        int first = firstOfTable(head);
        line = head.get(first).line();
        Header header = table.begin(head.get(first).names(), true);
        for (Row title : head.subList(0, first)) {
            skipTitle(title, header);
        }
        if (header.isNamed) {
            padding.header(head.get(first++).cells());
        }
        ExportNotes notes = new ExportNotes(header, table::isCode);
        for (Row row : head.subList(first, head.size())) {
            take(row, header, notes);
        }
        for (Row row = next(records); row != null; row = next(records)) {
            take(row, header, notes);
        }
        ambiguousLines.keySet().removeAll(thousands);
        if (!ambiguousLines.isEmpty()) {
            line = Collections.min(ambiguousLines.values());
            throw new BadCell(
                    "the number may have a thousands separator or three decimals; save the column as plain digits");
        }
        if (last != null
                && lastChar != '\n'
                && lastChar != '\r'
                && (lastIsDocument || !ExportNotes.isLabelled(last.cells()))) {
            int cells = last.cells().size();
            table.lacksLineEnding(
                    last.line(),
                    cells < header.names.size() || (!lastIsDocument && cells == header.number + 1));
        }
        table.warnAbout(padding);
    }

    private @Nullable Row next(Iterator<CsvRecord> records) {
        while (records.hasNext()) {
            CsvRecord next = records.next();
            line = linesBefore + next.getStartingLineNumber();
            if (!next.getFields().stream().allMatch(String::isBlank)) {
                return new Row(next.getFields(), line);
            }
        }
        return null;
    }

    /** The separator that shows a header, or else the one that most of the first lines have. */
    private char separator(BufferedReader in) throws IOException {
        in.mark(HEAD_CHARS_MAX + 1);
        StringBuilder head = new StringBuilder();
        for (int c = in.read(); c >= 0 && head.append((char) c).length() < HEAD_CHARS_MAX; ) {
            c = in.read();
        }
        in.reset();
        Matcher declared = DECLARED.matcher(head);
        if (declared.lookingAt() && SEPARATORS.contains(declared.group(1))) {
            in.readLine();
            linesBefore = 1;
            return declared.group(1).charAt(0);
        }
        List<String> lines =
                QUOTED.matcher(head)
                        .replaceAll(
                                quoted ->
                                        Matcher.quoteReplacement(
                                                quoted.group()
                                                        .replaceAll(
                                                                "[\"\r\n" + SEPARATORS + "]", "")))
                        .lines()
                        .limit(HEAD_ROWS)
                        .toList();
        char best = ',';
        int bestScore = 0;
        for (int i = 0; i < SEPARATORS.length(); i++) {
            char candidate = SEPARATORS.charAt(i);
            int score = 0;
            for (String text : lines) {
                List<String> cells =
                        Stream.of(text.split("[" + candidate + "]", -1))
                                .map(Padding::strip)
                                .toList();
                score +=
                        cells.size() < 2
                                ? 0
                                : Header.isHeader(cells, table.columns()) ? HEAD_ROWS : 1;
            }
            best = score > bestScore ? candidate : best;
            bestScore = Math.max(score, bestScore);
        }
        return best;
    }

    /** The index of the header, or of the first document in a file without one. */
    private int firstOfTable(List<Row> head) {
        for (int i = 0; i < head.size(); i++) {
            Row row = head.get(i);
            if (Header.isHeader(row.names(), table.columns())
                    && (i == 0 || row.width() > 2 || !row.hasNumber())) {
                return i;
            }
        }
        int first =
                IntStream.range(0, head.size())
                        .filter(i -> head.get(i).filled() > 1)
                        .findFirst()
                        .orElse(0);
        // A wider record, such as DATEV's description of the file, may precede the header.
        boolean described =
                first + 1 < head.size()
                        && head.get(first).hasNumber()
                        && !head.get(first + 1).hasNumber()
                        && head.get(first + 1).filled() > 2
                        && head.get(first).width() > head.get(first + 1).width();
        return described ? first + 1 : first;
    }

    /** A spreadsheet may have sorted the header into the rows. */
    private void skipTitle(Row title, Header header) throws BadCell {
        line = title.line();
        String cell = Header.cell(title.names(), header.number);
        if (title.width() <= header.names.size() && isNumber(cell, header)) {
            throw new BadCell(
                    "the row is above the table, but may be a document; move it below the header, or delete it if it is a title");
        }
        table.skipNote(line);
    }

    private void take(Row row, Header header, ExportNotes notes) throws BadCell {
        line = row.line();
        List<String> cells = row.cells();
        requireOneRow(cells, header);
        boolean note = notes.isNote(cells);
        last = row;
        lastIsDocument = !note && !Header.cell(cells, header.number).isBlank();
        if (note) {
            table.skipNote(line);
            return;
        } else if (cells.size() <= Math.max(header.key, header.number)
                || row.width() > header.names.size()) {
            throw new BadCell(
                    "the row has "
                            + cells.size()
                            + (cells.size() == 1 ? " cell" : " cells")
                            + ", and the table has "
                            + header.names.size()
                            + " columns; "
                            + (cells.size() < header.names.size()
                                    ? "export the file again if it is truncated, or delete the row if it is no document"
                                    : cells.stream().anyMatch(cell -> cell.matches("(?s)\\h+\".*"))
                                            ? "remove the space before the opening quote of a cell that contains the separator"
                                            : "put a cell in quotes if it contains the separator"));
        }
        List<String> values = padding.values(cells.stream().map(Cells::text).toList(), line);
        String number = values.get(header.number);
        String key = Header.cell(values, header.key);
        if (number.isBlank()) {
            requireDraft(values, header);
        } else if (Cells.isRounded(key)) {
            throw new BadCell(
                    "a spreadsheet has rounded the key to " + key + "; export it again, as text");
        }
        table.add(values, line, this::number);
    }

    /** Two stray quotes, as in a size in inches, make one cell of all the rows between them. */
    private void requireOneRow(List<String> cells, Header header) throws BadCell {
        if (cells.stream().noneMatch(CsvExport::hasLineBreak)) {
            return;
        }
        long documents =
                cells.stream()
                        .map(cell -> hasLineBreak(cell) ? cell : cell.replace(separator, ' '))
                        .collect(Collectors.joining(String.valueOf(separator)))
                        .lines()
                        .map(text -> text.split("[" + separator + "]", -1))
                        .filter(parts -> parts.length >= header.names.size())
                        .filter(parts -> isNumber(Padding.strip(parts[header.number]), header))
                        .count();
        if (documents > 1) {
            throw new BadCell(
                    "a quoted cell spans lines that look like "
                            + documents
                            + " documents; remove the stray quote that opens it, or the cell's line breaks");
        }
    }

    private static boolean hasLineBreak(String cell) {
        return cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0;
    }

    private boolean isNumber(String cell, Header header) {
        return header.isCode ? table.isCode(cell) : Cells.number(cell) != null;
    }

    /** A row without a number is left out, so nothing in it may suggest that it had one. */
    private void requireDraft(List<String> cells, Header header) throws BadCell {
        String state = Header.cell(cells, header.state);
        if (table.columns().states().mapsToSettled(state)) {
            throw new BadCell(
                    "the row has no number, but its state "
                            + LogText.quoted(state)
                            + " means settled; enter the number, or delete the row if it has none yet");
        }
        for (String cell : header.isCode ? cells : List.<String>of()) {
            if (Cells.number(cell) == null && table.isCode(Padding.strip(cell))) {
                throw new BadCell(
                        "the row has no number, but another column has "
                                + LogText.quoted(cell)
                                + "; move its cells to their columns, or delete the row if it is a draft");
            }
        }
    }

    private long number(String cell) throws BadCell {
        Long number = Cells.number(cell);
        if (number == null) {
            throw Cells.isRounded(cell)
                    ? new BadCell(
                            "a spreadsheet has rounded the number to "
                                    + cell
                                    + "; export it again, with all digits")
                    : BadCell.noInteger(cell);
        }
        String proven = Cells.thousandsSeparator(cell);
        String ambiguous = Cells.ambiguousSeparator(cell);
        if (proven != null) {
            thousands.add(proven);
        } else if (ambiguous != null) {
            ambiguousLines.putIfAbsent(ambiguous, line);
        }
        return number;
    }
}
