package io.nextval.server.cli.documents.source;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;

import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads CSV as databases and accounting programs export it, and as spreadsheets save it. Whatever
 * could be misread is refused. One thread.
 */
final class CsvExport {

    private static final String SEPARATORS = ";\t,|";
    private static final int HEAD_CHARS_MAX = 1 << 16;

    private static final Pattern DECLARED =
            Pattern.compile("\"?sep=(.)\"?\\R", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    private final SourceRows table;
    private final Export export;
    private long linesBefore;
    private char separator;
    private char lastChar;

    /** Where the last record began. */
    private long line;

    private final class Row implements ExportRow {
        private final List<String> cells;
        private final long start;

        Row(List<String> cells, long start) {
            this.cells = cells;
            this.start = start;
        }

        @Override
        public List<String> cells() {
            return cells;
        }

        @Override
        public long line() {
            return start;
        }

        @Override
        public List<String> cellsBelow(Header header) throws BadCell {
            requireOneRow(cells, header);
            return cells;
        }

        @Override
        public void requireReadable(Header header) throws BadCell {
            if (cells.size() <= Math.max(header.key, header.number)
                    || width() > header.names.size()) {
                throw new BadCell(
                        "the row has "
                                + cells.size()
                                + (cells.size() == 1 ? " cell" : " cells")
                                + ", and the table has "
                                + header.names.size()
                                + " columns; "
                                + (cells.size() < header.names.size()
                                        ? "export the file again if it is truncated; delete the row only if it is no document"
                                        : cells.stream()
                                                        .anyMatch(
                                                                cell ->
                                                                        cell.matches(
                                                                                "(?s)\\h+\".*"))
                                                ? "remove the space before the opening quote of a cell that contains the separator"
                                                : "put a cell in quotes if it contains the separator"));
            }
        }
    }

    CsvExport(SourceRows table) {
        this.table = table;
        this.export = new Export(table);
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
            Iterator<CsvRecord> all = records.iterator();
            export.read(() -> next(all));
            if (lastChar != '\n' && lastChar != '\r') {
                export.lacksLineEnding();
            }
        } catch (CsvParseException e) {
            String reason = e + " " + e.getCause();
            boolean tooLong = reason.contains("buffer size");
            throw table.wrong(
                    line + 1,
                    new BadCell(
                            tooLong
                                    ? "a cell is longer than 16 million characters, here or below; leave that column out of the export, or close its quote"
                                    : reason.contains("maximum")
                                            ? "a row has more than 16,384 cells or 64 million characters, here or below; export only the columns of the documents"
                                            : "a quoted cell is not closed properly, here or below"));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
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
                        .limit(Export.HEAD_ROWS)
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
                                : Header.isHeader(cells, table.columns()) ? Export.HEAD_ROWS : 1;
            }
            best = score > bestScore ? candidate : best;
            bestScore = Math.max(score, bestScore);
        }
        return best;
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
                        .filter(
                                parts ->
                                        export.isNumber(
                                                Padding.strip(parts[header.number]), header))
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
}
