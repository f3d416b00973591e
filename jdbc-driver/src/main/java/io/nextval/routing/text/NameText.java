package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

/**
 * Parses a sequence name in a string, such as {@code shop."Orders"}. As in the databases' own
 * functions, an unquoted part extends to the next dot and may contain any character.
 */
public final class NameText {
    private final String text;
    private final Vendor vendor;
    private final Vendor naming;
    private int at;

    private NameText(String text, Vendor vendor, Vendor naming) {
        this.text = text.strip();
        this.vendor = vendor;
        this.naming = naming;
    }

    /** Returns the name in a string, or null if it is malformed. */
    public static SqlText.@Nullable Name read(String text, Vendor vendor) {
        return read(text, vendor, vendor);
    }

    /** See {@link Router#naming}. */
    static SqlText.@Nullable Name read(String text, Vendor vendor, Vendor naming) {
        return new NameText(text, vendor, naming).read();
    }

    private SqlText.@Nullable Name read() {
        String qualifier = null;
        String name = part();
        while (name != null && at < text.length()) {
            if (text.charAt(at++) != '.') {
                return null;
            }
            qualifier = name;
            name = part();
        }
        return name == null ? null : new SqlText.Name(qualifier, name, 0);
    }

    private @Nullable String part() {
        int start = at;
        char first = at < text.length() ? text.charAt(at) : 0;
        boolean quoted =
                first == '"'
                        || (first == '`' && vendor.hasBackticks())
                        || (first == '[' && vendor.hasBrackets());
        if (!quoted) {
            while (at < text.length() && text.charAt(at) != '.') {
                at++;
            }
            return at == start ? null : naming.fold(text.substring(start, at).strip(), false);
        }
        char close = first == '[' ? ']' : first;
        StringBuilder name = new StringBuilder();
        at++;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == close && (at == text.length() || text.charAt(at) != close)) {
                return (first == '[' ? vendor : naming).fold(name.toString(), true);
            }
            at += c == close ? 1 : 0;
            name.append(c);
        }
        return null;
    }
}
