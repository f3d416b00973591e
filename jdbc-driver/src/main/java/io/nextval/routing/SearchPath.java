package io.nextval.routing;

import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Token;
import io.nextval.routing.text.Vendor;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
                return names.removeIf(String::isEmpty) ? null : withoutUser(names);
            }
            if (setting.charAt(at) != ',') {
                return null;
            }
            at++;
        }
    }

    /** Returns the schemas in a statement that sets {@code search_path}; empty if it has none. */
    public static List<String> ofSet(String sql) {
        SqlText text = new SqlText(sql, Vendor.NEXTVAL);
        int at = 0;
        while (at < text.size() && !text.isWord(at, "search_path")) {
            at++;
        }
        List<String> names = new ArrayList<>();
        do {
            at++;
            String name = text.isIdentifier(at + 1) ? text.identifier(at + 1) : null;
            if (name == null && text.is(at + 1, Token.Kind.STRING)) {
                name = text.literal(at + 1).value();
            }
            if (name == null) {
                return List.of();
            }
            names.add(name);
            at++;
        } while (text.isSymbol(at + 1, ","));
        return withoutUser(names);
    }

    private static List<String> withoutUser(List<String> names) {
        names.removeIf(USER::equals);
        return List.copyOf(names);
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
        return written.startsWith("\"")
                ? SqlQuotes.unquoted(written)
                : written.toLowerCase(Locale.ROOT);
    }
}
