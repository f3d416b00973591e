package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.GeneratedBooks.Row;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What users and their programs do to an export. */
enum ExportDamage {
    // These must give the same result as the clean file.
    PADDED,
    CAPITAL_UUIDS,
    TIMES,
    TITLE_AND_FOOTER,
    LINE_ITEMS,
    REPEATED_ROWS,
    SHUFFLED,
    TOTAL,

    // These lose rows.
    DROPPED_TENANT,
    OLDER_EXPORT,
    TRUNCATED,
    ONE_OF_TWO_DATABASES,
    NO_ROWS,

    // These falsify cells.
    RESPELLED_SERIES,
    RESPELLED_IN_NEW_ROWS,
    SWAPPED_COLUMNS,
    SHIFTED_COLUMNS,
    STRAY_QUOTES,
    DUE_DATES,
    TEXT_AS_NUMBER,
    SECOND_DOCUMENT,
    FAR_AHEAD,

    // These add a second document with a number, which differs only in further columns, or not at
    // all.
    SECOND_ID,
    SECOND_TOTAL,
    SECOND_CUSTOMER,
    UNDECLARED_COPY;

    private static final int SERIES = 1;
    private static final int NUMBER = 2;
    private static final int DATE = 3;
    private static final int KEY = 4;

    boolean isHarmless() {
        return compareTo(TOTAL) <= 0;
    }

    /** Whether a second document has the number of another, so that no command may succeed. */
    boolean isDuplicate() {
        return this == SECOND_DOCUMENT || compareTo(SECOND_ID) >= 0;
    }

    /** The user's word is needed for repeated rows, and does not excuse another id or customer. */
    List<String> options() {
        return this == REPEATED_ROWS || this == SECOND_ID || this == SECOND_CUSTOMER
                ? List.of("--line-items")
                : List.of();
    }

    boolean appliesTo(GeneratedBooks books) {
        return switch (this) {
            case RESPELLED_SERIES, RESPELLED_IN_NEW_ROWS, DROPPED_TENANT -> books.series;
            case DUE_DATES -> books.yearly;
            case TEXT_AS_NUMBER -> books.codes;
            default -> true;
        };
    }

    /** The rows that the export has. */
    List<Row> keep(List<Row> all, Random random) {
        List<Row> rows = new ArrayList<>(all);
        String tenant = all.get(random.nextInt(all.size())).tenant();
        switch (this) {
            case SHUFFLED -> Collections.shuffle(rows, random);
            case DROPPED_TENANT -> rows.removeIf(row -> row.tenant().equals(tenant));
            case TRUNCATED -> rows.sort(Comparator.comparing(Row::tenant));
            case ONE_OF_TWO_DATABASES -> rows.removeIf(row -> random.nextBoolean());
            case NO_ROWS -> rows.clear();
            default -> {}
        }
        return this == OLDER_EXPORT || this == TRUNCATED
                ? rows.subList(0, random.nextInt(rows.size()))
                : rows;
    }

    /** Changes a table of {@link GeneratedBooks#table}. */
    void apply(List<List<String>> table, Random random) {
        List<List<String>> rows = List.copyOf(table.subList(1, table.size()));
        List<String> copy = new ArrayList<>(table.get(table.size() - 1));
        switch (this) {
            case PADDED ->
                    Stream.of(SERIES, NUMBER, KEY)
                            .forEach(column -> change(rows, column, "%-40s"::formatted));
            case CAPITAL_UUIDS -> change(rows, KEY, key -> key.toUpperCase(Locale.ROOT));
            case TIMES -> change(rows, DATE, date -> date + " " + random.nextInt(24) + ":59");
            case TITLE_AND_FOOTER -> {
                table.add(0, List.of("Invoices", "2026"));
                table.add(List.of("Page 1 of 1"));
            }
            case LINE_ITEMS ->
                    rows.forEach(
                            row ->
                                    table.add(
                                            table.indexOf(row),
                                            Stream.concat(Stream.of("Glue"), row.stream().skip(1))
                                                    .toList()));
            case REPEATED_ROWS ->
                    table.addAll(rows.subList(random.nextInt(rows.size()), rows.size()));
            case TOTAL ->
                    table.add(
                            List.of(
                                    "Total",
                                    "",
                                    ""
                                            + rows.stream()
                                                    .map(row -> row.get(NUMBER))
                                                    .filter(text -> text.matches("\\d+"))
                                                    .mapToLong(Long::parseLong)
                                                    .sum(),
                                    "",
                                    ""));
            case RESPELLED_SERIES -> change(rows, SERIES, respelling(random.nextInt(5)));
            case RESPELLED_IN_NEW_ROWS ->
                    change(
                            rows.subList(rows.size() - 5, rows.size()).stream()
                                    .filter(row -> !row.get(SERIES).equals("007"))
                                    .toList(),
                            SERIES,
                            respelling(random.nextInt(3)));
            case SWAPPED_COLUMNS -> {
                int first = random.nextInt(5);
                Collections.swap(table.get(0), first, (first + 1 + random.nextInt(4)) % 5);
            }
            case SHIFTED_COLUMNS -> {
                int distance = random.nextBoolean() ? 1 : -1;
                rows.subList(random.nextInt(rows.size()), rows.size())
                        .forEach(row -> Collections.rotate(row, distance));
            }
            case STRAY_QUOTES -> {
                int first = random.nextInt(rows.size() - 1);
                rows.get(first).set(0, "\"Nails");
                rows.get(first + 1 + random.nextInt(rows.size() - first - 1)).set(0, "Pipe 12\"");
            }
            case DUE_DATES ->
                    change(rows, DATE, date -> LocalDate.parse(date).plusDays(30).toString());
            case TEXT_AS_NUMBER -> table.get(0).set(NUMBER, "number");
            case SECOND_DOCUMENT, FAR_AHEAD -> {
                copy.set(KEY, "another");
                LocalDate date = LocalDate.parse(copy.get(DATE));
                copy.set(DATE, date.withDayOfMonth(date.getDayOfMonth() % 28 + 1).toString());
                copy.set(
                        NUMBER,
                        this == FAR_AHEAD
                                ? copy.get(NUMBER).replaceFirst("\\d{1,4}$", "9999")
                                : copy.get(NUMBER));
                table.add(copy);
            }
            case SECOND_ID -> addDuplicate(table, "Invoice ID", random);
            case SECOND_TOTAL -> addDuplicate(table, "amount", random);
            case SECOND_CUSTOMER -> addDuplicate(table, "customer", random);
            case UNDECLARED_COPY -> table.add(rows.get(random.nextInt(rows.size())));
            default -> {}
        }
    }

    /** Adds a column, and anywhere a copy of a row that differs only in that column. */
    private static void addDuplicate(List<List<String>> table, String column, Random random) {
        table.get(0).add(column);
        for (int i = 1; i < table.size(); i++) {
            table.get(i).add(Integer.toString(100 + i));
        }
        List<String> copy = new ArrayList<>(table.get(1 + random.nextInt(table.size() - 1)));
        copy.set(copy.size() - 1, "999");
        table.add(1 + random.nextInt(table.size()), copy);
    }

    private static UnaryOperator<String> respelling(int kind) {
        return switch (kind) {
            case 0 -> name -> name.toUpperCase(Locale.ROOT).replaceFirst("^0+", "");
            case 1 -> name -> " " + name;
            case 2 -> name -> name.replace('ü', 'u') + ".";
            case 3 -> name -> name.replace("ü", "Ã¼");
            default -> name -> "shop " + name;
        };
    }

    private static void change(List<List<String>> rows, int column, UnaryOperator<String> change) {
        rows.forEach(row -> row.set(column, change.apply(row.get(column))));
    }
}
