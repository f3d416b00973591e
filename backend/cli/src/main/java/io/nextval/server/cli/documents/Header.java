package io.nextval.server.cli.documents;

import io.nextval.server.instruments.LogText;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The positions of a source's columns; -1 for one that it lacks. */
final class Header {

    private static final Pattern CUSTOMER =
            Pattern.compile(
                    "(?i)(customer|client|contact|buyer|debtor|bill[ _]?to|kunden?|debitor)([ _]?(name|id|no|number|nummer))?");

    final List<String> names;
    final int key;
    final int number;
    final int series;
    final int date;
    final int state;
    final int reason;

    /** Only tells two documents from the line items of one. */
    final int customer;

    /** Whether the column {@link #number} has formatted texts. */
    final boolean isCode;

    /** False if the first row of a file is a document. */
    final boolean isNamed;

    /** Finds the columns among a query's labels, or in the first row of a file's table. */
    Header(List<String> names, DocumentColumns given, Purpose purpose, boolean ofFile)
            throws BadCell {
        this.names = names;
        boolean needsKey = purpose == Purpose.RECONCILE;
        // A file for the reconcile of 0.2.0 may have unrelated columns named code and state.
        boolean pairs = needsKey && ofFile;
        int bare = find(given.number(), "number");
        int code = find(given.code(), "code");
        isCode =
                given.code() != null
                        || (code >= 0
                                && given.number() == null
                                && (!pairs || (bare < 0 && names.size() > 2)));
        series = find(given.series(), "series");
        date = find(given.date(), "on_date", "date");
        reason = find(given.reason(), "reason");
        customer =
                IntStream.range(0, names.size())
                        .filter(i -> CUSTOMER.matcher(names.get(i)).matches())
                        .findFirst()
                        .orElseGet(() -> names.indexOf("Name"));
        state =
                !given.states().mapped().isEmpty()
                        ? find(given.state(), "state", "status")
                        : pairs ? find(given.state()) : find(given.state(), "state");

        int keyAt = find(given.key(), "key");
        int numberAt = isCode ? code : bare;
        boolean named =
                isName(given.key(), keyAt)
                        || isName(isCode ? given.code() : given.number(), numberAt);
        boolean digits =
                ofFile
                        && names.stream()
                                .anyMatch(
                                        cell ->
                                                Cells.number(cell) != null
                                                        || Cells.isRounded(cell));
        if (digits && names.size() == 2 && keyAt < 0 && numberAt < 0) {
            keyAt = 0;
            numberAt = 1;
        } else if (digits && names.size() == 1 && !needsKey) {
            numberAt = 0;
        } else if (ofFile && names.size() == 2) {
            keyAt = keyAt < 0 && numberAt >= 0 && needsKey ? 1 - numberAt : keyAt;
            numberAt = numberAt < 0 && keyAt >= 0 ? 1 - keyAt : numberAt;
        }
        if (numberAt < 0 || keyAt == numberAt || (needsKey && keyAt < 0)) {
            throw new BadCell(
                    "cannot tell which of the columns "
                            + shown()
                            + (needsKey
                                    ? " are the key and the number; name them with --key-column, and"
                                    : " has the numbers; name it")
                            + " with --number-column, or --code-column for formatted numbers");
        }
        key = keyAt;
        number = numberAt;
        isNamed = !ofFile || named || names.get(number).chars().noneMatch(Character::isDigit);
    }

    /** Whether a row has the name of the column of the numbers, or that of the keys. */
    static boolean isHeader(List<String> cells, DocumentColumns given) {
        String said = given.code() != null ? given.code() : given.number();
        return (said != null
                        ? Stream.of(said)
                        : Stream.of(
                                "number", "code", Objects.requireNonNullElse(given.key(), "key")))
                .anyMatch(
                        name ->
                                Cells.number(name) == null
                                        && cells.stream().anyMatch(cell -> isSame(name, cell)));
    }

    /** Ignores case, and the difference between a space and a no-break space. */
    private static boolean isSame(String name, String cell) {
        return name.replaceAll("\\h", " ").equalsIgnoreCase(cell.replaceAll("\\h", " "));
    }

    private boolean isName(@Nullable String said, int at) {
        return at >= 0
                && (said == null || isSame(said, names.get(at)))
                && Cells.number(names.get(at)) == null;
    }

    private int find(@Nullable String said, String... usual) throws BadCell {
        if (said != null
                && said.matches("[1-9]\\d{0,3}")
                && Integer.parseInt(said) <= names.size()) {
            return Integer.parseInt(said) - 1;
        }
        for (String name : said == null ? List.of(usual) : List.of(said)) {
            int[] found =
                    IntStream.range(0, names.size())
                            .filter(i -> isSame(name, names.get(i)))
                            .toArray();
            if (found.length > 1) {
                throw new BadCell(
                        "several columns are named "
                                + name
                                + "; rename one, or choose it by its position");
            } else if (found.length == 1) {
                return found[0];
            }
        }
        if (said != null) {
            throw new BadCell(
                    "there is no column "
                            + said
                            + " among "
                            + shown()
                            + (said.contains("=")
                                    ? "; SEQUENCE= must name a sequence that has --documents"
                                    : ""));
        }
        return -1;
    }

    private String shown() {
        return LogText.quoted(String.join(", ", names));
    }

    /** Whether the rows say more than a document needs, as those of line items do. */
    boolean hasOtherColumns() {
        return IntStream.of(key, number, series, date, state, reason)
                        .filter(at -> at >= 0)
                        .distinct()
                        .count()
                < names.size();
    }

    /** Refuses columns that do not fit the sequence. */
    void check(Numbering numbering, DocumentColumns given) throws BadCell {
        if (isCode && numbering.lacksSecret()) {
            throw new BadCell(
                    "the sequence scrambles its numbers, so only its owner or a superuser can read its codes; connect as one of them, or give the column number");
        } else if (numbering.series() && series < 0 && !(isCode && numbering.printsSeries())) {
            throw new BadCell(
                    "the sequence has series; give their column the header series, or name it with --series-column");
        } else if (numbering.needsDate()
                && date < 0
                && (!isCode || numbering.format().isEmpty() || numbering.datesInOrder())) {
            throw new BadCell(
                    "the sequence needs each document's date; give that column the header on_date, or name it with --date-column"
                            + (isCode || numbering.format().isEmpty()
                                    ? ""
                                    : ". If the numbers are formatted, name their column with --code-column"));
        } else if (!numbering.series() && given.series() != null) {
            throw new BadCell("the sequence has no series; omit --series-column");
        }
    }

    static String cell(List<String> cells, int at) {
        return at >= 0 && at < cells.size() ? cells.get(at) : "";
    }
}
