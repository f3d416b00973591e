package io.nextval.server.cli.reconcile;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;

import io.nextval.server.command.CommandLimits;
import io.nextval.server.config.StartupException;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads (key, number) pairs from CSV, as databases export it and spreadsheets save it: separated by
 * commas, semicolons, tabs or bars, with a header or without. Whatever could be misread is refused.
 */
public final class PairFile {
    private static final String SEPARATORS = ",;\t|";
    private static final int HEAD_CHARS_MAX = 1 << 16;
    private static final Pattern DECLARED =
            Pattern.compile("\"?sep=(.)\"?\\R", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    private static final Pattern TOTAL =
            Pattern.compile(
                    "(?iu)\\s*(grand |sub|gesamt|zwischen)?(total|totale?|totaal|sum|summe|somme|suma|gesamt|ergebnis)\\s*:?\\s*");

    private final String name;
    private final @Nullable String keyColumn;
    private final @Nullable String numberColumn;
    private final CounterColumns counters;
    private final List<Pair> pairs = new ArrayList<>();
    private final Set<String> thousands = new HashSet<>();
    private final Map<String, Long> ambiguousLines = new HashMap<>();
    private final Padding padding = new Padding();
    private int keyAt = -1;
    private int numberAt = -1;
    private int width;
    private long withoutNumber;
    private long linesBefore;

    /**
     * @param name of the file, for messages
     * @param keyColumn a header or a position from 1; null to find out
     * @param numberColumn likewise
     */
    public PairFile(String name, @Nullable String keyColumn, @Nullable String numberColumn) {
        this(name, keyColumn, numberColumn, new CounterColumns(null, null, null));
    }

    /** The same with the columns that select counters. */
    public PairFile(
            String name,
            @Nullable String keyColumn,
            @Nullable String numberColumn,
            CounterColumns counters) {
        this.name = name;
        this.keyColumn = keyColumn;
        this.numberColumn = counters.codeColumn() == null ? numberColumn : counters.codeColumn();
        this.counters = counters;
    }

    /**
     * Completes the pairs that were read with their series and dates, and the numbers of their
     * texts.
     *
     * @throws StartupException naming the line, if a column is missing or a cell is invalid
     */
    public List<Pair> resolve(Numbering numbering) {
        String problem = counters.problem(numbering);
        if (problem != null) {
            throw wrong(linesBefore + 1, problem);
        }
        for (int i = 0; i < pairs.size(); i++) {
            try {
                pairs.set(i, counters.resolve(pairs.get(i), i, numbering));
            } catch (CounterColumns.BadCell e) {
                throw wrong(pairs.get(i).line(), String.valueOf(e.getMessage()));
            }
        }
        return pairs;
    }

    /** What may not be what the user meant, each with its line. */
    public List<String> warnings(Numbering numbering) {
        List<String> warnings = new ArrayList<>(padding.warnings(name, keyAt, "key"));
        if (numbering.series() && counters.seriesAt() >= 0) {
            warnings.addAll(padding.warnings(name, counters.seriesAt(), "series"));
        }
        return warnings;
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
    public List<Pair> read(BufferedReader in) throws IOException {
        CsvReader<CsvRecord> rows =
                CsvReader.builder()
                        .fieldSeparator(separator(in))
                        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .allowUnclosedQuote(false)
                        .ofCsvRecord(in);
        long line = 0;
        try {
            for (CsvRecord row : rows) {
                line = linesBefore + row.getStartingLineNumber();
                take(row.getFields().stream().map(Cells::text).toList(), line);
            }
        } catch (CsvParseException e) {
            throw wrong(line + 1, "a quoted cell is not closed properly, here or below");
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        ambiguousLines.keySet().removeAll(thousands);
        if (!ambiguousLines.isEmpty()) {
            throw wrong(
                    Collections.min(ambiguousLines.values()),
                    "the number may have a thousands separator or three decimals; save the column as plain digits");
        } else if (pairs.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, name + " has no row with a key and a number");
        }
        return pairs;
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
        } else if (keyAt < 0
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
            String key = key(values.get(keyAt), line);
            String number = values.get(numberAt);
            pairs.add(
                    new Pair(key, counters.codeColumn() == null ? number(number, line) : 0, line));
            counters.take(values, number);
        }
    }

    /** Returns whether the first row is a header. */
    private boolean chooseColumns(List<String> first, long line) {
        width = first.size();
        keyAt = column(first, keyColumn, "key", line);
        numberAt = column(first, numberColumn, "number", line);
        counters.choose((said, usual) -> column(first, said, usual, line));
        boolean named = isName(first, keyColumn, keyAt) || isName(first, numberColumn, numberAt);
        boolean digits =
                first.stream()
                        .anyMatch(cell -> Cells.number(cell) != null || Cells.isRounded(cell));
        if (width == 2 && keyAt < 0 && numberAt < 0 && digits) {
            keyAt = 0;
            numberAt = 1;
        } else if (width == 2) {
            keyAt = keyAt < 0 && numberAt >= 0 ? 1 - numberAt : keyAt;
            numberAt = numberAt < 0 && keyAt >= 0 ? 1 - keyAt : numberAt;
        }
        if (keyAt < 0 || numberAt < 0 || keyAt == numberAt) {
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

    private String key(String cell, long line) {
        if (cell.isEmpty()) {
            throw wrong(
                    line, "the key is empty; leave out rows whose number was drawn without a key");
        } else if (TOTAL.matcher(cell).matches()) {
            throw wrong(line, LogText.quoted(cell) + " looks like a row of totals; delete it");
        } else if (Cells.isRounded(cell)) {
            throw wrong(
                    line,
                    "a spreadsheet has rounded the key to " + cell + "; export it again, as text");
        } else if (cell.getBytes(StandardCharsets.UTF_8).length > CommandLimits.KEY_BYTES_MAX) {
            throw wrong(line, "the key has more than " + CommandLimits.KEY_BYTES_MAX + " bytes");
        }
        return cell;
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
                name + ":" + line + ": " + problem + ". Nothing was loaded");
    }
}
