package io.nextval.rules;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Reads lists of schemas as PostgreSQL does. Stateless. */
public final class SearchPath {
    /** PostgreSQL's placeholder for the user's own schema, which a cluster does not have. */
    private static final String USER = "$user";

    private SearchPath() {}

    /**
     * Parses a setting such as {@code app, "My Schema", public}. A single unquoted name is returned
     * verbatim. Returns null if the list is malformed.
     */
    public static @Nullable List<String> of(String setting) {
        if (setting.indexOf(',') < 0 && !setting.stripLeading().startsWith("\"")) {
            return List.of(setting);
        }
        List<String> names = names(setting);
        return names == null || names.contains("") ? null : names;
    }

    /**
     * Parses a list, and folds every unquoted name. A quoted name may be empty. Returns null if the
     * list is malformed.
     */
    public static @Nullable List<String> names(String setting) {
        List<String> names = new ArrayList<>();
        int at = 0;
        while (true) {
            at = skipBlanks(setting, at);
            int end = nameEnd(setting, at);
            if (end == at) {
                return null;
            }
            names.add(name(setting.substring(at, end)));
            at = skipBlanks(setting, end);
            if (at == setting.length()) {
                return withoutUser(names);
            }
            if (setting.charAt(at) != ',') {
                return null;
            }
            at++;
        }
    }

    /** Removes the placeholder for the user's own schema. */
    public static List<String> withoutUser(List<String> names) {
        return names.stream().filter(name -> !name.equals(USER)).toList();
    }

    private static int skipBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Returns the end of the optionally quoted name at {@code start}, or {@code start} if none. */
    private static int nameEnd(String text, int start) {
        int at = start;
        if (at < text.length() && text.charAt(at) == '"') {
            do {
                at = text.indexOf('"', at + 1) + 1;
            } while (at > 0 && at < text.length() && text.charAt(at) == '"');
            return at == 0 ? start : at;
        }
        while (at < text.length()
                && text.charAt(at) != ','
                && !Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static String name(String written) {
        return written.startsWith("\"") ? SqlQuotes.unquoted(written) : SqlQuotes.folded(written);
    }
}
