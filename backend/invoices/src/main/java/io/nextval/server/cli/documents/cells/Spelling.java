package io.nextval.server.cli.documents.cells;

import io.nextval.server.instruments.LogText;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Undoes what a database does to the keys or the series of one source: a CHAR column pads them, and
 * some drivers print UUIDs in capitals. An application may also pass such a text itself, so the
 * values that the sequence knows decide. One thread.
 */
public final class Spelling {

    private static final int UUID_CHARS = 36;
    private static final Pattern UUID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final String what;
    private boolean knownAsWritten;
    private boolean knownCanonical;
    private boolean changed;

    /**
     * @param what "key" or "series"
     */
    public Spelling(String what) {
        this.what = what;
    }

    private static String withoutPadding(String cell) {
        int end = cell.length();
        while (end > 0 && Padding.isSpace(cell.charAt(end - 1))) {
            end--;
        }
        return cell.substring(0, end);
    }

    private static String canonical(String cell) {
        String text = withoutPadding(cell);
        return text.length() == UUID_CHARS && UUID.matcher(text).matches()
                ? text.toLowerCase(Locale.ROOT)
                : text;
    }

    public static boolean isCanonical(String cell) {
        return canonical(cell).equals(cell);
    }

    /** Whether a cell has no character that Unicode can write in several ways. */
    public static boolean isAscii(String cell) {
        return cell.chars().allMatch(each -> each < 128);
    }

    /** Learns from a cell. Call it for all cells first. */
    public void observe(String cell, Predicate<String> known) {
        if (!isCanonical(cell)) {
            boolean asWritten = known.test(cell);
            knownAsWritten |= asWritten;
            knownCanonical |= !asWritten && known.test(canonical(cell));
        }
    }

    /** The text that the application passes. */
    public String read(String cell, Predicate<String> known) throws BadCell {
        String canonical = canonical(cell);
        if (canonical.equals(cell) || (knownAsWritten && (!knownCanonical || known.test(cell)))) {
            return cell;
        } else if (knownAsWritten && !known.test(canonical)) {
            throw new BadCell(
                    "the "
                            + what
                            + " "
                            + LogText.quoted(cell)
                            + " may mean "
                            + LogText.quoted(canonical)
                            + ", because the sequence has both spellings; export it as the application passes it, and add --verbatim");
        }
        changed = true;
        return canonical;
    }

    /** A warning if cells were changed although no value of the sequence confirms it. */
    public List<String> warnings(String source) {
        return !changed || knownCanonical
                ? List.of()
                : List.of(
                        "warning: add --verbatim if the application passes each "
                                + what
                                + " exactly as written in "
                                + source
                                + ". It is read without trailing spaces, and a UUID in lower case");
    }
}
