package io.nextval.server.cli.documents.cells;

import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Translates the states of an export, such as Paid and Voided.
 *
 * @param mapped by the export's word in lower case
 */
public record ExportStates(Map<String, Account.State> mapped) {

    public static final ExportStates USUAL = new ExportStates(Map.of());

    private static final Map<String, Account.State> OWN =
            Map.of(
                    "settled",
                    Account.State.SETTLED,
                    "open",
                    Account.State.OPEN,
                    "void",
                    Account.State.VOID);
    private static final String VOID_WORDS =
            "void(ed)?|cancell?ed|deleted|annulled|storn(o|iert)|annulée?|anulad[oa]|cancelad[oa]|annullat[oa]|geannuleerd";
    private static final Pattern VOID = Pattern.compile("(?isU).*\\b(" + VOID_WORDS + ")\\b.*");
    private static final Pattern STATUS_HEADER =
            Pattern.compile("(?iu).*(status|state|statut|stato|estado|état|zustand).*");
    private static final Pattern FLAG_HEADER =
            Pattern.compile("(?iu)(is[ _]?)?(" + VOID_WORDS + ")\\??");
    private static final Pattern YES = Pattern.compile("(?i)t|true|y|yes|1|x|ja|wahr|oui|vrai");

    /** Reads the values of {@code --states}. */
    public static ExportStates parse(List<String> pairs) {
        Map<String, Account.State> mapped = new HashMap<>();
        for (String pair : pairs) {
            int at = pair.lastIndexOf('=');
            Account.State state = at < 0 ? null : OWN.get(word(pair.substring(at + 1)));
            if (state == null
                    || pair.indexOf('=') < at
                    || mapped.computeIfAbsent(word(pair.substring(0, at)), first -> state)
                            != state) {
                throw StartupException.usage(
                        "bad value "
                                + LogText.quoted(pair)
                                + " for --states; map each state once to settled, open or void, as in --states Paid=settled,Voided=void. The option applies to all sequences, and takes no SEQUENCE=");
            }
        }
        return new ExportStates(Map.copyOf(mapped));
    }

    private static String word(String cell) {
        return Padding.strip(cell).toLowerCase(Locale.ROOT);
    }

    public boolean maps(String cell) {
        return mapped.containsKey(word(cell));
    }

    public boolean mapsToSettled(String cell) {
        return mapped.get(word(cell)) == Account.State.SETTLED;
    }

    /** Among an export's own states, "open" usually means unpaid, so it must be mapped too. */
    public Account.State of(String cell) throws BadCell {
        String word = word(cell);
        Account.State state = mapped.get(word);
        if (state == null && (mapped.isEmpty() || !word.equals("open"))) {
            state = word.isEmpty() ? Account.State.SETTLED : OWN.get(word);
        }
        if (state == null) {
            throw new BadCell(
                    "the state "
                            + LogText.quoted(cell)
                            + " is not mapped; list it in --states, as in --states Paid=settled,Voided=void. The number of an issued document is settled, paid or not. Rename the column if it means something else");
        }
        return state;
    }

    /** Tells whether a cell of an unmapped column says void; null if this is no such column. */
    public static @Nullable Predicate<String> voidTest(String header) {
        Pattern value =
                FLAG_HEADER.matcher(header).matches()
                        ? YES
                        : STATUS_HEADER.matcher(header).matches() ? VOID : null;
        return value == null ? null : cell -> value.matcher(cell.strip()).matches();
    }
}
