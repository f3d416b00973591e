package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.StringJoiner;

/**
 * Writes the lines of CSV as RFC 4180 specifies. The styles differ in which fields they quote. None
 * protects against formulas; the caller does that with {@link CsvText#inert}.
 *
 * <p>FastCSV cannot write these styles, because it also quotes a first field that starts with its
 * comment character.
 */
public enum CsvStyle {
    /** Quotes a field that contains a comma, a double quote or a line break. */
    MINIMAL("", false),
    /** Also quotes an empty text, which distinguishes it from null. */
    NULLABLE("", true),
    /** Also quotes a field that contains a semicolon or a tab, where a spreadsheet may split. */
    SPREADSHEET(";\t", false);

    private final String specialCharacters;
    private final boolean quotesEmpty;

    CsvStyle(String otherSeparators, boolean quotesEmpty) {
        this.specialCharacters = ",\"\r\n" + otherSeparators;
        this.quotesEmpty = quotesEmpty;
    }

    /** Returns the fields as one record, without a line ending. Null is an empty field. */
    public String line(List<? extends @Nullable String> fields) {
        StringJoiner line = new StringJoiner(",");
        for (String field : fields) {
            line.add(field == null ? "" : needsQuotes(field) ? quoted(field) : field);
        }
        return line.toString();
    }

    private boolean needsQuotes(String field) {
        for (int i = 0; i < specialCharacters.length(); i++) {
            if (field.indexOf(specialCharacters.charAt(i)) >= 0) {
                return true;
            }
        }
        return quotesEmpty && field.isEmpty();
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }
}
