package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.Cells;
import io.nextval.server.cli.documents.cells.Padding;
import io.nextval.server.instruments.LogText;

import java.util.Currency;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Recognizes the rows below a file's header that are no documents: totals, footers, rules and
 * repeated headers. A row that could be either is refused. One thread.
 */
final class ExportNotes {

    /** What may follow the word, as in Total EUR. Any other word may make it a customer's name. */
    private static final String QUALIFIER =
            "\\p{Sc}|euros?|net|netto|gross|brutto|amount|due|ht|ttc|(in|ex)cl\\.? (vat|tax)|(?-i:"
                    + Currency.getAvailableCurrencies().stream()
                            .map(Currency::getCurrencyCode)
                            .collect(Collectors.joining("|"))
                    + ")";

    private static final Pattern TOTAL =
            Pattern.compile(
                    "(?iu)(.{1,200} |sub-?|gesamt|zwischen|sous-)?(totals?|totale|totaal|sum|summe|somme|suma|gesamt|ergebnis)"
                            + "(:? [(\\[]?(in |en )?("
                            + QUALIFIER
                            + ")[)\\]]?){0,3}( (for|für|général) ?.*)?\\s*:?");
    private static final Pattern FOOTER =
            Pattern.compile(
                    "(?isu)\\(?\\d+ (rows?|records?|zeilen?)\\b.*|[-=+_* ]{3,}|# .*|(page|seite|generated|printed|exported|source|notes?|end of)[ :].*");
    private static final Pattern SENTENCE = Pattern.compile("\\p{L}{2}[,:.]? \\p{L}{2}");
    private static final Pattern AMOUNT =
            Pattern.compile("[-+(\\p{Sc}\\h]*+[\\d.,'\\h]*+[)%\\p{Sc}\\h]*+");

    private final Header header;
    private final Predicate<String> isCode;
    private List<String> previous = List.of();
    private long count;
    private long sum;
    private long sumAtSubtotal;
    private long greatest;

    /**
     * @param isCode whether the sequence's format can give a text
     */
    ExportNotes(Header header, Predicate<String> isCode) {
        this.header = header;
        this.isCode = isCode;
    }

    /** Takes each row that is not blank, in order. */
    boolean isNote(List<String> cells) throws BadCell {
        String cell = Cells.text(Padding.unpadded(Header.cell(cells, header.number)));
        List<String> filled =
                cells.stream().filter(each -> !each.isBlank()).map(Padding::unpadded).toList();
        Long number = Cells.number(cell);
        if (number == null) {
            return isText(cells, filled, cell) && !(header.isCode && isCode.test(cell));
        } else if (isTotal(cells, filled, cell, number)) {
            sumAtSubtotal = sum;
            return true;
        }
        previous = cells;
        count++;
        sum += number;
        greatest = Math.max(greatest, number);
        return false;
    }

    /** Whether a row is labelled as a total or a footer, and so is no truncated document. */
    static boolean isLabelled(List<String> cells) {
        return cells.stream()
                .map(String::strip)
                .anyMatch(TOTAL.asMatchPredicate().or(FOOTER.asMatchPredicate()));
    }

    private boolean isText(List<String> cells, List<String> filled, String cell) {
        String first = filled.get(0);
        if (header.isNamed && cell.equals(header.names.get(header.number))) {
            return true;
        } else if (!cell.isEmpty()
                && !cell.equals(first)
                && cell.chars().anyMatch(Character::isLetterOrDigit)) {
            return false;
        }
        return TOTAL.matcher(first).matches()
                || filled.stream().allMatch(FOOTER.asMatchPredicate())
                || (filled.size() == 1
                        && header.names.size() > 1
                        && !cells.get(0).isBlank()
                        && SENTENCE.matcher(first).find());
    }

    /** A customer or a tenant may be named Total, so the label alone does not decide. */
    private boolean isTotal(List<String> cells, List<String> filled, String cell, long number)
            throws BadCell {
        List<String> texts =
                filled.stream().filter(AMOUNT.asMatchPredicate().negate()).limit(2).toList();
        boolean isSum = number == sum || number == sum - sumAtSubtotal;
        boolean couldBeNext = number <= greatest + 1;
        boolean lacksCell =
                lacks(cells, header.key)
                        || lacks(cells, header.date)
                        || lacks(cells, header.series);
        if (texts.isEmpty()) {
            return isSum && !couldBeNext && lacksCell;
        } else if (!TOTAL.matcher(texts.get(0)).matches()) {
            return false;
        } else if (texts.size() > 1) {
            return isSum && !couldBeNext && lacksCell;
        } else if ((header.isCode && !isCode.test(cell))
                || (isSum && !couldBeNext)
                || (lacksCell && (isSum || number == count))) {
            return true;
        }
        throw new BadCell(
                LogText.quoted(texts.get(0))
                        + " looks like a row of totals, but its number may be a document's; write ="
                        + LogText.quoted(texts.get(0))
                        + " if it is a document. Delete the row only if it is a total");
    }

    private boolean lacks(List<String> cells, int at) {
        return Header.cell(cells, at).isBlank() && !Header.cell(previous, at).isBlank();
    }
}
