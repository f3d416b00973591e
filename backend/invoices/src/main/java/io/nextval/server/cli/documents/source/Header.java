package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Cells;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The positions of a source's columns; -1 for one that it lacks. */
final class Header {

    private static final Pattern CUSTOMER =
            Pattern.compile(
                    "(?i)(customer|client|contact|buyer|debtor|bill[ _]?to|kunden?|debitor)([ _]?(name|id|no|number|nummer))?");

    /** These patterns match a header in lower case, without its accents, spaces and punctuation. */
    private static final String DOCUMENT =
            "(invoice|inv|document|doc|receipt|bill|creditnote|voucher|rechnungs?|belege?)";

    private static final Pattern ID = Pattern.compile(DOCUMENT + "?(id|uuid|guid)");
    private static final Pattern ITEM =
            Pattern.compile(
                    DOCUMENT
                            + "?(line|item|lineitem|position|pos|product|article|artikel|sku)"
                            + "(id|no|nr|num|number|nummer|name|code|description)?");

    /** The date of issue; not that of payment, delivery, posting or the row's creation. */
    private static final Pattern DATE_OF_ISSUE =
            Pattern.compile(
                    DOCUMENT
                            + "(date|datum)|(issued|invoiced)(on|at|date)?|issuedate|ondate|date(ofissue|issued|ofinvoice)"
                            + "|(ausstellungs|factuur|faktura)?datum|date(de)?(facture|facturation|emission)|datedemission"
                            + "|fecha((de)?(factura|emision|expedicion))?|data(da|de|di)?(fattura|fatura|documento|emissione|emissao)");

    private static final int LABEL_CELLS_MAX = 8;
    private static final int LABEL_CELL_CHARS_MAX = 64;

    final List<String> names;
    final int key;
    final int number;
    final int series;
    final int date;
    final int state;
    final int reason;

    /** These only tell two documents from the line items of one. */
    final int customer;

    final int name;
    private final int[] ids;
    private final int[] items;

    /** Whether {@link #date} was found by a usual header, which may also mean something else. */
    final boolean isDateGuessed;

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
        int stated = find(given.date(), "on_date", "date");
        int[] usual = matching(DATE_OF_ISSUE);
        isDateGuessed = stated < 0 && usual.length == 1;
        date = isDateGuessed ? usual[0] : stated;
        reason = find(given.reason(), "reason");
        customer =
                IntStream.range(0, names.size())
                        .filter(i -> CUSTOMER.matcher(names.get(i)).matches())
                        .findFirst()
                        .orElse(-1);
        name = names.indexOf("Name");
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
        ids = IntStream.of(matching(ID)).filter(this::isOther).toArray();
        items = IntStream.of(matching(ITEM)).filter(this::isOther).toArray();
    }

    private int[] matching(Pattern words) {
        return IntStream.range(0, names.size())
                .filter(i -> words.matcher(letters(names.get(i))).matches())
                .toArray();
    }

    private static String letters(String header) {
        return Normalizer.normalize(header, Normalizer.Form.NFD)
                .replaceAll("[^\\p{L}\\p{N}]", "")
                .toLowerCase(Locale.ROOT);
    }

    private boolean isOther(int column) {
        return IntStream.of(key, number, series, date, state, reason).noneMatch(at -> at == column);
    }

    /** The cells that identify a row's document; empty if it has none. */
    String idOf(List<String> cells) {
        return ids.length == 0 ? "" : joined(cells, IntStream.of(ids));
    }

    /** The cells that identify a row's line item; empty if it has none. */
    String itemOf(List<String> cells) {
        return items.length == 0 ? "" : joined(cells, IntStream.of(items));
    }

    /** Names a row of a database by its id, or else by its first cells. */
    String labelOf(List<String> cells) {
        IntStream columns =
                idOf(cells).isEmpty()
                        ? IntStream.concat(
                                IntStream.of(number),
                                IntStream.range(0, names.size()).filter(at -> at != number))
                        : IntStream.of(ids);
        return columns.filter(at -> !cell(cells, at).isBlank())
                .limit(LABEL_CELLS_MAX)
                .mapToObj(at -> names.get(at) + "=" + shortened(cell(cells, at).strip()))
                .collect(Collectors.joining(", "));
    }

    private static String shortened(String cell) {
        return cell.codePointCount(0, cell.length()) <= LABEL_CELL_CHARS_MAX
                ? cell
                : cell.substring(0, cell.offsetByCodePoints(0, LABEL_CELL_CHARS_MAX)) + "...";
    }

    private static String joined(List<String> cells, IntStream columns) {
        return columns.mapToObj(at -> cell(cells, at).strip())
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining("\n"));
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

    /** Whether the sequence cannot place a row without its date. */
    boolean requiresDate(Numbering numbering) {
        return numbering.needsDate()
                && (!isCode || numbering.format().isEmpty() || numbering.datesInOrder());
    }

    /** Refuses columns that do not fit the sequence. */
    void check(Numbering numbering, DocumentColumns given) throws BadCell {
        if (isCode && numbering.lacksSecret()) {
            throw new BadCell(
                    "the sequence scrambles its numbers, so only its owner or a superuser can read its codes; connect as one of them, or give the column number");
        } else if (numbering.series() && series < 0 && !(isCode && numbering.printsSeries())) {
            throw new BadCell(
                    "the sequence has series; give their column the header series, or name it with --series-column");
        } else if (date < 0 && requiresDate(numbering)) {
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

    /** The texts of a row, in the form in which {@code RowMarks.of} takes them back. */
    List<String> marksOf(List<String> row, String label) {
        boolean hasKey = !cell(row, key).isBlank();
        return List.of(
                label,
                idOf(row),
                // Beside a key, a column that is only called Name may well name the item.
                hasKey && customer < 0 ? "" : cell(row, customer < 0 ? name : customer),
                cell(row, date).strip(),
                itemOf(row));
    }
}
