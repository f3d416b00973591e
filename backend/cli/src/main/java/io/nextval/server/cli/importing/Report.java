package io.nextval.server.cli.importing;

import io.nextval.server.cli.console.result.JsonText;
import io.nextval.server.text.CsvStyle;
import io.nextval.server.text.CsvText;
import io.nextval.server.text.PlainText;
import io.nextval.server.text.TextTable;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints what an import did: as a table, as CSV (RFC 4180) or as JSON. */
public final class Report {
    private static final List<String> TITLES =
            List.of(
                    "source",
                    "sequence",
                    "last there",
                    "value here before",
                    "next value here",
                    "action");
    private static final int ACTION_CHARS_MAX = 60;
    private static final int FIRST_NUMBER = 2;
    private static final int LAST_NUMBER = 4;

    /** The output format. */
    public enum Format {
        TEXT,
        /** With an apostrophe before a name that a spreadsheet would take for a formula. */
        CSV,
        RAW_CSV,
        JSON;

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    private final PrintWriter out;

    public Report(PrintWriter out) {
        this.out = out;
    }

    /** Prints all outcomes. */
    public void print(List<Outcome> outcomes, Format format) {
        List<List<String>> rows = outcomes.stream().map(Report::cells).toList();
        switch (format) {
            case TEXT -> {
                printText(outcomes);
                out.println(summary(outcomes));
            }
            case CSV, RAW_CSV -> {
                out.println(
                        CsvStyle.MINIMAL.line(
                                TITLES.stream().map(title -> title.replace(' ', '_')).toList()));
                rows.forEach(
                        row ->
                                out.println(
                                        CsvStyle.MINIMAL.line(
                                                format == Format.CSV ? inert(row) : row)));
            }
            case JSON -> printJson(rows);
        }
        out.flush();
    }

    private static List<String> cells(Outcome outcome) {
        return List.of(
                outcome.source(),
                outcome.name(),
                text(outcome.lastThere()),
                text(outcome.valueBefore()),
                text(outcome.next()),
                outcome.action());
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    /** A long detail would widen every row, so it follows the table. */
    private void printText(List<Outcome> outcomes) {
        List<List<String>> rows = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            List<String> row = new ArrayList<>(cells(outcome));
            if (outcome.action().length() > ACTION_CHARS_MAX) {
                row.set(row.size() - 1, outcome.kind().words() + ": see below");
                String subject = outcome.kind().isAboutAccess() ? outcome.source() : outcome.name();
                details.add(PlainText.oneLine(subject + ": " + outcome.action()));
            }
            rows.add(row.stream().map(PlainText::oneLine).toList());
        }
        printTable(rows);
        details.forEach(out::println);
        if (!details.isEmpty()) {
            out.println();
        }
    }

    private void printTable(List<List<String>> rows) {
        TextTable table = new TextTable(TextTable.Style.PSQL);
        for (int i = 0; i < TITLES.size(); i++) {
            table.addColumn(TITLES.get(i), isNumber(i));
        }
        rows.forEach(table::fit);
        out.println(table.header());
        out.println(table.rule());
        rows.forEach(row -> out.println(table.line(row)));
        out.println();
    }

    private static boolean isNumber(int column) {
        return column >= FIRST_NUMBER && column <= LAST_NUMBER;
    }

    private static String summary(List<Outcome> outcomes) {
        List<Outcome> access = outcomes.stream().filter(o -> o.kind().isAboutAccess()).toList();
        List<Outcome> sequences = outcomes.stream().filter(o -> !o.kind().isAboutAccess()).toList();
        return (sequences.size() == 1 ? "1 sequence" : sequences.size() + " sequences")
                + (sequences.isEmpty() ? "" : ": " + counts(sequences))
                + (access.isEmpty() ? "" : "; users and privileges: " + counts(access));
    }

    private static String counts(List<Outcome> outcomes) {
        Map<Outcome.Kind, Integer> counts = new EnumMap<>(Outcome.Kind.class);
        outcomes.forEach(outcome -> counts.merge(outcome.kind(), 1, Integer::sum));
        List<String> parts = new ArrayList<>();
        counts.forEach((kind, count) -> parts.add(count + " " + kind.words()));
        return String.join(", ", parts);
    }

    private static List<String> inert(List<String> row) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < row.size(); i++) {
            cells.add(isNumber(i) ? row.get(i) : CsvText.inert(row.get(i)));
        }
        return cells;
    }

    private void printJson(List<List<String>> rows) {
        String separator = "[";
        for (List<String> row : rows) {
            List<String> members = new ArrayList<>();
            for (int i = 0; i < TITLES.size(); i++) {
                String cell = row.get(i);
                String value =
                        isNumber(i)
                                ? (cell.isEmpty() ? "null" : JsonText.number(cell))
                                : quoted(cell);
                members.add(quoted(TITLES.get(i).replace(' ', '_')) + ": " + value);
            }
            out.print(separator + "{" + String.join(", ", members) + "}");
            separator = ",\n ";
        }
        out.println(rows.isEmpty() ? "[]" : "]");
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c < ' ') {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
