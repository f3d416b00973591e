package io.nextval.numbering.inferred;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Range;
import io.nextval.rules.FormatField;
import io.nextval.rules.FormatGrammar;
import io.nextval.rules.FormatPart;
import io.nextval.rules.FormatViolation;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the numbers in the values that the rows of one series store, because a {@link Range} lists
 * no texts. Only the cluster can read a scrambled number, with one call for each. Thread-safe.
 */
final class NumberTexts {
    private final AccountHistory accounts;
    private final SequenceName sequence;
    private final String series;
    private final boolean storesText;
    private final List<Format> formats = new ArrayList<>();
    private final boolean needsCluster;

    /**
     * A FORMAT with a plain number.
     *
     * @param pattern has the number as its only group
     */
    private record Format(Pattern pattern, int width, boolean hasCheckDigits) {}

    NumberTexts(AccountHistory accounts, Sequence sequence, String series, boolean storesText) {
        this.accounts = accounts;
        this.sequence = sequence.name();
        this.series = series;
        this.storesText = storesText && !sequence.formats().isEmpty();
        List<String> all = this.storesText ? sequence.formats() : List.of("{N}");
        for (String text : all) {
            Format format = format(text, series);
            if (format != null) {
                formats.add(format);
            }
        }
        this.needsCluster = formats.size() < all.size();
    }

    /** Returns null for a format whose texts are left to the cluster. */
    private static @Nullable Format format(String text, String series) {
        List<FormatPart> parts;
        try {
            parts = FormatGrammar.parse(text.stripTrailing());
        } catch (FormatViolation ofLaterRelease) {
            return null;
        }
        StringBuilder pattern = new StringBuilder();
        int width = -1;
        boolean hasCheckDigits = false;
        for (FormatPart part : parts) {
            FormatField field = part.field();
            if (field.isScrambled() || part.text().contains("{") || part.text().contains("}")) {
                return null;
            }
            hasCheckDigits |= field.isCheckDigits();
            width = field == FormatField.N ? part.width() : width;
            pattern.append(
                    switch (field) {
                        case LITERAL -> Pattern.quote(part.text());
                        case SERIES -> Pattern.quote(series);
                        case N -> "(-?0*[0-9]{1,18})";
                        default -> "[0-9]{" + field.digits() + "}";
                    });
        }
        return width < 0
                ? null
                : new Format(Pattern.compile(pattern.toString()), width, hasCheckDigits);
    }

    /**
     * Returns null for a value that the sequence cannot have issued, such as a placeholder.
     *
     * @throws SQLException 42501 if the user may not read the sequence's scrambled numbers
     */
    @Nullable Long numberOf(String value) throws SQLException {
        for (Format format : formats) {
            Matcher text = format.pattern.matcher(value);
            if (text.matches()) {
                return Long.valueOf(text.group(1));
            }
        }
        return needsCluster ? accounts.numberOf(sequence, series, value) : null;
    }

    /** The value of a number of a range; null if only the cluster could print it. */
    @Nullable String valueOf(Range range, long number) {
        return storesText ? withNumber(range.code(), number) : Long.toString(number);
    }

    /** What all texts of this one's period have in common; null if that cannot be told. */
    @Nullable String frameOf(String value) {
        return storesText ? withNumber(value, 0) : null;
    }

    private @Nullable String withNumber(String value, long number) {
        for (Format format : formats) {
            Matcher text = format.pattern.matcher(value.stripTrailing());
            if (text.matches() && !format.hasCheckDigits && number >= 0) {
                String digits = Long.toString(number);
                return value.substring(0, text.start(1))
                        + "0".repeat(Math.max(0, format.width - digits.length()))
                        + digits
                        + value.substring(text.end(1));
            }
        }
        return null;
    }
}
