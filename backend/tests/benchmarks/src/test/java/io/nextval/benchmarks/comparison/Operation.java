package io.nextval.benchmarks.comparison;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One request in SQL and in HTTP. Both texts have the same placeholders, such as {@code {key}}, in
 * the same order. Their values must need no escaping.
 *
 * @param http the method, the path and optionally a form, between spaces; empty if HTTP lacks the
 *     operation
 */
record Operation(String sql, String http) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z]+}");

    List<Port> ports() {
        return Arrays.stream(Port.values())
                .filter(port -> port != Port.HTTP || !http.isEmpty())
                .toList();
    }

    /** Returns this operation with the name of its sequence as a literal. */
    Operation on(String sequence) {
        return new Operation(
                sql.replace("{sequence}", "'" + sequence + "'"),
                http.replace("{sequence}", sequence));
    }

    /** The parts of a text around its placeholders. */
    static String[] split(String text) {
        return PLACEHOLDER.split(text, -1);
    }

    /** Puts the values between the parts, each enclosed in the quote. */
    static String fill(String[] parts, String quote, String[] values) {
        StringBuilder text = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            text.append(quote).append(values[i - 1]).append(quote).append(parts[i]);
        }
        return text.toString();
    }
}
