package io.nextval.jdbc.functions.value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Arrays, which are texts here, as PostgreSQL writes them: <code>{a,"b c",NULL}</code>. */
public final class ArrayTexts {
    private ArrayTexts() {}

    /**
     * Returns the elements of an array of one dimension.
     *
     * @throws ValueException 22P02 for a text that is none, 0AX00 for one of several dimensions
     */
    public static List<@Nullable String> elements(String text) {
        String array = text.strip();
        if (!array.startsWith("{") || !array.endsWith("}") || array.length() < 2) {
            throw malformed(text, "Array value must start with \"{\".");
        }
        List<@Nullable String> elements = new ArrayList<>();
        int end = array.length() - 1;
        int at = 1;
        if (array.substring(1, end).isBlank()) {
            return elements;
        }
        while (at <= end) {
            StringBuilder element = new StringBuilder();
            boolean quoted = false;
            boolean inQuotes = false;
            while (at < end && (inQuotes || array.charAt(at) != ',')) {
                char c = array.charAt(at);
                if (c == '\\' && at + 1 < end) {
                    at++;
                    element.append(array.charAt(at));
                    quoted = true;
                } else if (c == '"') {
                    inQuotes = !inQuotes;
                    quoted = true;
                } else if (!inQuotes && (c == '{' || c == '}')) {
                    throw ValueException.notSupported("an array of several dimensions");
                } else {
                    element.append(c);
                }
                at++;
            }
            if (inQuotes) {
                throw malformed(text, "Unexpected end of input.");
            }
            String value = quoted ? element.toString() : element.toString().strip();
            if (value.isEmpty() && !quoted) {
                throw malformed(text, "Unexpected \",\" character.");
            }
            elements.add(!quoted && value.equalsIgnoreCase("null") ? null : value);
            at++;
        }
        return elements;
    }

    /** Returns an array of values. */
    public static String of(@Nullable Object[] values) {
        List<String> elements = new ArrayList<>();
        for (Object value : values) {
            String text = value == null ? "NULL" : ValueCasts.output(value);
            boolean plain =
                    value == null
                            || (text.matches("[^\\s{},\"\\\\]+") && !text.equalsIgnoreCase("null"));
            elements.add(
                    plain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        }
        String array = '{' + String.join(",", elements) + '}';
        Texts.checkLength(array.length());
        return array;
    }

    private static ValueException malformed(String text, String hint) {
        return new ValueException(
                ValueException.INVALID_TEXT,
                "malformed array literal: \"" + Texts.shorten(text) + '"',
                hint);
    }
}
