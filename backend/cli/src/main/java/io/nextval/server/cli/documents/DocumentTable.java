package io.nextval.server.cli.documents;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;

import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.command.CommandLimits;
import io.nextval.server.config.StartupException;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an application's documents from the result of a query, or from CSV as databases export it
 * and spreadsheets save it: separated by commas, semicolons, tabs or bars, with a header or
 * without. Whatever could be misread is refused. The rows wait in a temporary file, because a later
 * row can decide what an earlier date means.
 */
public final class DocumentTable implements Closeable {
    private static final String SEPARATORS = ",;\t|";

    /** More than any format prints. */
    private static final int CODE_CHARS_MAX = 4_096;

    private static final int HEAD_CHARS_MAX = 1 << 16;
    private static final Pattern DECLARED =
            Pattern.compile("\"?sep=(.)\"?\\R", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    private static final Pattern TOTAL =
            Pattern.compile(
                    "(?iu)\\s*(grand |sub|gesamt|zwischen)?(total|totale?|totaal|sum|summe|somme|suma|gesamt|ergebnis)\\s*:?\\s*");

    private final String name;
    private final DocumentColumns columns;
    private final boolean forKeys;
    private final SpillFile<List<String>> rows = new SpillFile<>(Codec.ROW);
    private final Dates dates = new Dates();
    private final Set<String> thousands = new HashSet<>();
    private final Map<String, Long> ambiguousLines = new HashMap<>();
    private final Padding padding = new Padding();
    private int keyAt = -1;
    private int numberAt = -1;
    private int seriesAt = -1;
    private int dateAt = -1;
    private int stateAt = -1;
    private int reasonAt = -1;

    /** A column named state that the user has not chosen, and so may mean something else. */
    private int ignoredStateAt = -1;

    private boolean ignoresOpen;
    private boolean isCode;
    private int width;
    private LongConsumer progress = count -> {};
    private long withoutNumber;
    private long linesBefore;

    /** Takes the documents. */
    public interface Sink {
        void document(Document document);

        /**
         * Takes a row whose text the sequence gives to no number.
         *
         * @return false to refuse the table
         */
        default boolean foreignCode(String where, String series, String code, String key) {
            return false;
        }
    }

    /**
     * Creates an empty table.
     *
     * @param name of the file or the database, for messages
     * @param forKeys whether the purpose is to load keys, so that each row must have one
     */
    public DocumentTable(String name, DocumentColumns columns, boolean forKeys) {
        this.name = name;
        this.columns = columns;
        this.forKeys = forKeys;
    }

    /** Reports the count of rows while they are read. */
    public void onProgress(LongConsumer listener) {
        progress = listener;
    }

    /**
     * Passes on the rows that were read, as documents of a sequence.
     *
     * @throws StartupException naming the line, if a column is missing or a cell is invalid
     */
    public void resolve(Numbering numbering, Sink to) {
        String problem = problem(numbering);
        if (problem != null) {
            throw wrong(linesBefore + 1, problem);
        }
        DocumentCells cells =
                new DocumentCells(numbering, isCode, dateAt < 0 ? null : dates, forKeys, name);
        for (List<String> row : rows) {
            long line = Long.parseLong(row.get(DocumentCells.LINE));
            try {
                Document document = cells.read(row);
                String code = row.get(DocumentCells.NUMBER);
                if (document != null) {
                    to.document(document);
                } else if (!to.foreignCode(
                        name + ":" + line,
                        numbering.series() ? row.get(DocumentCells.SERIES) : "",
                        code,
                        row.get(DocumentCells.KEY))) {
                    throw new BadCell(
                            LogText.quoted(code)
                                    + " is not a text that the sequence's FORMAT gives for this series and date");
                }
            } catch (BadCell e) {
                throw wrong(line, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Why the columns do not fit the sequence; null if they do. */
    private @Nullable String problem(Numbering numbering) {
        if (isCode && numbering.lacksSecret()) {
            return "the sequence scrambles its numbers, so only its owner or a superuser can read its codes; connect as one of them, or give the column number";
        } else if (numbering.series() && seriesAt < 0 && !(isCode && numbering.printsSeries())) {
            return "the sequence has series; "
                    + (forKeys
                            ? "name their column with --series-column"
                            : "give their column the header series");
        } else if (numbering.needsDate()
                && dateAt < 0
                && (!isCode || numbering.format().isEmpty() || numbering.datesInOrder())) {
            return "the sequence needs each document's date; "
                    + (forKeys
                            ? "name that column with --date-column"
                            : "give that column the header on_date");
        } else if (!numbering.series() && columns.series() != null) {
            return "the sequence has no series; omit --series-column";
        }
        return !numbering.needsDate() && columns.date() != null
                ? "the sequence uses no dates; omit --date-column"
                : null;
    }

    /** What may not be what the user meant, each with its line. */
    public List<String> warnings(Numbering numbering) {
        List<String> warnings =
                new ArrayList<>(keyAt < 0 ? List.of() : padding.warnings(name, keyAt, "key"));
        if (numbering.series() && seriesAt >= 0) {
            warnings.addAll(padding.warnings(name, seriesAt, "series"));
        }
        if (ignoresOpen) {
            warnings.add(
                    "warning: "
                            + name
                            + " has rows whose state is open; without --state-column state, their numbers are settled too");
        }
        return warnings;
    }

    /** Whether the rows have a column with dates. */
    boolean hasDates() {
        return dateAt >= 0;
    }

    /** How many rows had a key and no number yet. */
    public long withoutNumber() {
        return withoutNumber;
    }

    /**
     * Reads the whole file.
     *
     * @throws StartupException naming the line, if a row cannot be understood
     */
    public void read(BufferedReader in) throws IOException {
        CsvReader<CsvRecord> records =
                CsvReader.builder()
                        .fieldSeparator(separator(in))
                        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .allowUnclosedQuote(false)
                        .ofCsvRecord(in);
        long line = 0;
        try {
            for (CsvRecord row : records) {
                line = linesBefore + row.getStartingLineNumber();
                take(row.getFields().stream().map(Cells::text).toList(), line);
            }
        } catch (CsvParseException e) {
            boolean tooLong = (e + " " + e.getCause()).contains("buffer size");
            throw wrong(
                    line + 1,
                    tooLong
                            ? "a cell is longer than 16 million characters, here or below; leave that column out of the export, or close its quote"
                            : "a quoted cell is not closed properly, here or below");
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        ambiguousLines.keySet().removeAll(thousands);
        if (!ambiguousLines.isEmpty()) {
            throw wrong(
                    Collections.min(ambiguousLines.values()),
                    "the number may have a thousands separator or three decimals; save the column as plain digits");
        }
        checkNotEmpty();
    }

    /** Reads the result of a query. Its values are exact, so none is taken for a spreadsheet's. */
    public void read(ResultSet result) throws SQLException {
        ResultSetMetaData meta = result.getMetaData();
        List<String> labels = new ArrayList<>();
        for (int i = 1; i <= meta.getColumnCount(); i++) {
            labels.add(meta.getColumnLabel(i));
        }
        findColumns(labels, 0, false);
        if (numberAt < 0 || (forKeys && keyAt < 0)) {
            throw wrong(
                    0,
                    "the query returns "
                            + labels
                            + "; use AS to name a column "
                            + (numberAt < 0 ? "number or code" : "key"));
        }
        boolean[] padded = new boolean[labels.size()];
        for (int i = 0; i < padded.length; i++) {
            padded[i] = meta.getColumnType(i + 1) == Types.CHAR;
        }
        for (long line = 1; result.next(); line++) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < padded.length; i++) {
                String cell = Objects.requireNonNullElse(result.getString(i + 1), "");
                cells.add(padded[i] && i == numberAt ? cell.stripTrailing() : cell);
            }
            String number = cells.get(numberAt);
            if (number.isBlank()) {
                withoutNumber++;
            } else {
                keep(cells, isCode ? number : exactNumber(number, line), line);
            }
        }
        checkNotEmpty();
    }

    private String exactNumber(String cell, long line) {
        try {
            return Long.toString(new BigDecimal(cell.strip()).longValueExact());
        } catch (ArithmeticException | NumberFormatException e) {
            throw wrong(
                    line,
                    LogText.quoted(cell)
                            + " is not a 64-bit integer; name the column code if it has formatted numbers");
        }
    }

    private void checkNotEmpty() {
        if (forKeys ? rows.size() == 0 : numberAt < 0) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    name + (forKeys ? " has no row with a key and a number" : " is empty"));
        }
    }

    private void keep(List<String> cells, String number, long line) {
        String key = cell(cells, keyAt);
        if (key.isEmpty() && forKeys) {
            throw wrong(
                    line, "the key is empty; leave out rows whose number was drawn without a key");
        } else if (key.getBytes(StandardCharsets.UTF_8).length > CommandLimits.KEY_BYTES_MAX) {
            throw wrong(line, "the key has more than " + CommandLimits.KEY_BYTES_MAX + " bytes");
        }
        String ignored = cell(cells, ignoredStateAt).strip();
        if (ignored.equalsIgnoreCase("void")) {
            throw wrong(
                    line,
                    "the row's state is void, but its number would be settled; add --state-column state, or rename the column if it means something else");
        }
        ignoresOpen |= ignored.equalsIgnoreCase("open");
        dates.observe(cell(cells, dateAt));
        rows.add(
                List.of(
                        key,
                        number,
                        cell(cells, seriesAt),
                        cell(cells, dateAt),
                        cell(cells, stateAt),
                        cell(cells, reasonAt),
                        Long.toString(line)));
        progress.accept(rows.size());
    }

    private static String cell(List<String> cells, int at) {
        return at >= 0 && at < cells.size() ? cells.get(at) : "";
    }

    /** The first of semicolon, tab, comma and bar that every one of the first rows has. */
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
                        .replaceAll("x")
                        .lines()
                        .filter(line -> !line.isBlank())
                        .limit(20)
                        .toList();
        for (char separator : ";\t,|".toCharArray()) {
            if (lines.stream().allMatch(line -> line.indexOf(separator) >= 0)) {
                return separator;
            }
        }
        return ";\t,|"
                .chars()
                .filter(c -> lines.get(0).indexOf(c) >= 0)
                .mapToObj(c -> (char) c)
                .findFirst()
                .orElse(',');
    }

    private void take(List<String> cells, long line) {
        int used = cells.size();
        while (used > 0 && cells.get(used - 1).isBlank()) {
            used--;
        }
        if (used == 0) {
            return;
        } else if (numberAt < 0
                && chooseColumns(
                        cells.stream().limit(used).map(Padding::unpadded).toList(), line)) {
            padding.header(cells);
        } else if (cells.size() <= Math.max(keyAt, numberAt) || used > width) {
            throw wrong(
                    line,
                    "the row has "
                            + cells.size()
                            + " cells, and the first has "
                            + width
                            + (cells.stream().anyMatch(cell -> cell.matches("(?s)\\h+\".*"))
                                    ? "; remove the space before the opening quote of a cell that contains the separator"
                                    : "; put a cell in quotes if it contains the separator"));
        } else if (cells.get(numberAt).isBlank()) {
            withoutNumber++;
        } else {
            List<String> values = padding.values(cells, line);
            checkKey(cell(values, keyAt), line);
            String number = values.get(numberAt);
            if (number.length() > CODE_CHARS_MAX) {
                throw wrong(
                        line,
                        "the number or code has more than "
                                + CODE_CHARS_MAX
                                + " characters; check that this is the right column");
            }
            keep(values, isCode ? number : Long.toString(number(number, line)), line);
        }
    }

    /** Returns whether the first row is a header. */
    private boolean chooseColumns(List<String> first, long line) {
        width = first.size();
        findColumns(first, line, forKeys);
        boolean named =
                isName(first, columns.key(), keyAt)
                        || isName(
                                first,
                                columns.code() == null ? columns.number() : columns.code(),
                                numberAt);
        boolean digits =
                first.stream()
                        .anyMatch(cell -> Cells.number(cell) != null || Cells.isRounded(cell));
        if (width == 2 && keyAt < 0 && numberAt < 0 && digits) {
            keyAt = 0;
            numberAt = 1;
        } else if (width == 1 && digits && !forKeys) {
            numberAt = 0;
        } else if (width == 2) {
            keyAt = keyAt < 0 && numberAt >= 0 && forKeys ? 1 - numberAt : keyAt;
            numberAt = numberAt < 0 && keyAt >= 0 ? 1 - keyAt : numberAt;
        }
        if (numberAt < 0 && !forKeys) {
            throw wrong(
                    line,
                    "cannot tell which of "
                            + first
                            + " has the numbers; give that column the header number, or code for formatted numbers");
        } else if ((keyAt < 0 && forKeys) || numberAt < 0 || keyAt == numberAt) {
            throw wrong(
                    line,
                    width < 2
                            ? "the first row has one cell, and a key and a number need two; delete any title above the table"
                            : "cannot tell which of "
                                    + first
                                    + " are the key and the number; name them with --key-column and --number-column");
        }
        return named || first.get(numberAt).chars().noneMatch(Character::isDigit);
    }

    /**
     * @param asReleased whether to ignore the headers code, state and reason where a file that was
     *     valid for an earlier {@code reconcile} could have them
     */
    private void findColumns(List<String> first, long line, boolean asReleased) {
        keyAt = column(first, columns.key(), "key", line);
        int bare = column(first, columns.number(), "number", line);
        int code = column(first, columns.code(), "code", line);
        isCode =
                columns.code() != null
                        || (code >= 0
                                && columns.number() == null
                                && (!asReleased || (bare < 0 && first.size() > 2)));
        numberAt = isCode ? code : bare;
        seriesAt = column(first, columns.series(), "series", line);
        dateAt = column(first, columns.date(), "on_date", line);
        dateAt = dateAt < 0 ? column(first, null, "date", line) : dateAt;
        stateAt =
                asReleased && columns.state() == null
                        ? -1
                        : column(first, columns.state(), "state", line);
        ignoredStateAt = stateAt < 0 ? column(first, null, "state", line) : -1;
        reasonAt = column(first, columns.reason(), "reason", line);
    }

    private static boolean isName(List<String> first, @Nullable String said, int at) {
        return at >= 0
                && (said == null || said.equalsIgnoreCase(first.get(at).strip()))
                && Cells.number(first.get(at)) == null;
    }

    /** Where a column is; -1 if nothing says. */
    private int column(List<String> first, @Nullable String said, String usual, long line) {
        if (said != null
                && said.matches("[1-9]\\d{0,3}")
                && Integer.parseInt(said) <= first.size()) {
            return Integer.parseInt(said) - 1;
        }
        for (int i = 0; i < first.size(); i++) {
            if (first.get(i).strip().equalsIgnoreCase(said == null ? usual : said)) {
                return i;
            }
        }
        if (said != null) {
            throw wrong(line, "there is no column " + said + " among " + first);
        }
        return -1;
    }

    private void checkKey(String cell, long line) {
        if (TOTAL.matcher(cell).matches()) {
            throw wrong(line, LogText.quoted(cell) + " looks like a row of totals; delete it");
        } else if (Cells.isRounded(cell)) {
            throw wrong(
                    line,
                    "a spreadsheet has rounded the key to " + cell + "; export it again, as text");
        }
    }

    private long number(String cell, long line) {
        Long number = Cells.number(cell);
        if (number == null) {
            throw wrong(
                    line,
                    Cells.isRounded(cell)
                            ? "a spreadsheet has rounded the number to "
                                    + cell
                                    + "; export it again, with all digits"
                            : LogText.quoted(cell)
                                    + " is not a 64-bit integer; check --number-column, or use --code-column for formatted numbers");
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

    private StartupException wrong(long line, String problem) {
        return new StartupException(
                StartupException.EXIT_USAGE,
                name
                        + (line == 0 ? "" : ":" + line)
                        + ": "
                        + problem
                        + (forKeys ? ". Nothing was loaded" : ""));
    }

    @Override
    public void close() {
        rows.close();
    }
}
