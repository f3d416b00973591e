package io.nextval.routing.url;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Parses a comma-separated list of optionally qualified names, such as {@code orders, shop.*,
 * "Mixed"}. A quoted name keeps its case and doubles its quotes; others are folded to lower case.
 */
final class ListReader {
    /** Characters that are rejected in an unquoted name, because they indicate a mistake. */
    private static final String NEVER_PLAIN = "\"'`[](){}<>;:=?%/\\";

    private final String list;
    private int at;

    ListReader(String list) {
        this.list = list;
    }

    /**
     * Returns the items, each as a name or as a schema and a name.
     *
     * @throws IllegalArgumentException if the list is malformed
     */
    List<List<String>> items() {
        List<List<String>> items = new ArrayList<>();
        do {
            int start = at;
            List<String> parts = new ArrayList<>();
            do {
                parts.add(part());
            } while (skip('.'));
            String item = list.substring(start, at).strip();
            if (parts.size() > 2 || parts.contains("")) {
                throw new IllegalArgumentException("'" + item + "' is not a name or schema.name");
            }
            items.add(parts);
        } while (skip(','));
        return items;
    }

    private String part() {
        skipSpaces();
        String part = at < list.length() && list.charAt(at) == '"' ? quoted() : plain();
        skipSpaces();
        if (at < list.length() && list.charAt(at) != ',' && list.charAt(at) != '.') {
            throw new IllegalArgumentException(
                    "'"
                            + part
                            + "' is followed by '"
                            + list.charAt(at)
                            + "'; separate names with commas");
        }
        return part;
    }

    private String plain() {
        int start = at;
        while (at < list.length() && isPlain(list.charAt(at))) {
            at++;
        }
        if (at < list.length() && NEVER_PLAIN.indexOf(list.charAt(at)) >= 0) {
            throw new IllegalArgumentException(
                    "unexpected character "
                            + list.charAt(at)
                            + "; use * as the wildcard, and double quotes around a name that"
                            + " contains characters other than letters, digits and _");
        }
        return list.substring(start, at).toLowerCase(Locale.ROOT);
    }

    private String quoted() {
        StringBuilder name = new StringBuilder();
        at++;
        while (at < list.length()) {
            char c = list.charAt(at++);
            if (c != '"') {
                name.append(c);
            } else if (at < list.length() && list.charAt(at) == '"') {
                name.append('"');
                at++;
            } else {
                return name.toString();
            }
        }
        throw new IllegalArgumentException("the quote before " + name + " is not closed");
    }

    private static boolean isPlain(char c) {
        return c != ',' && c != '.' && !Character.isWhitespace(c) && NEVER_PLAIN.indexOf(c) < 0;
    }

    private void skipSpaces() {
        while (at < list.length() && Character.isWhitespace(list.charAt(at))) {
            at++;
        }
    }

    private boolean skip(char wanted) {
        boolean there = at < list.length() && list.charAt(at) == wanted;
        if (there) {
            at++;
        }
        return there;
    }
}
