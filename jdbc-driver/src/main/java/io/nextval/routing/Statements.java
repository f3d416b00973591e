package io.nextval.routing;

import io.nextval.routing.text.Token;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.text.VendorTokenizer;

import java.util.ArrayList;
import java.util.List;

/** An SQL string for the cluster, split into statements at its semicolons. Immutable. */
public final class Statements {
    /**
     * One statement, without its semicolon.
     *
     * @param start its offset in the whole string
     * @param parameters the number of its bind parameters
     */
    public record Part(String sql, int start, int parameters) {}

    private final List<Part> parts;
    private final boolean plain;

    private Statements(List<Part> parts, boolean plain) {
        this.parts = List.copyOf(parts);
        this.plain = plain;
    }

    /**
     * Splits at semicolons outside quotes, dollar quotes and comments, and drops empty statements.
     * An unterminated quote or comment extends to the end of the string.
     */
    public static Statements of(String text) {
        List<Part> parts = new ArrayList<>();
        boolean plain = true;
        int start = -1;
        int end = 0;
        int parameters = 0;
        for (Token token : VendorTokenizer.tokens(text, Vendor.NEXTVAL)) {
            if (!token.isSignificant() && !isOpenComment(text, token)) {
                continue;
            }
            boolean separator =
                    token.kind() == Token.Kind.SYMBOL && text.charAt(token.start()) == ';';
            plain &= separator ? start >= 0 : parts.isEmpty();
            if (!separator) {
                start = start < 0 ? token.start() : start;
                end = token.end();
                parameters += token.kind() == Token.Kind.PLACEHOLDER ? 1 : 0;
            } else if (start >= 0) {
                parts.add(new Part(text.substring(start, end), start, parameters));
                start = -1;
                parameters = 0;
            }
        }
        if (start >= 0) {
            parts.add(new Part(text.substring(start, end), start, parameters));
        }
        return new Statements(parts, plain && parts.size() == 1);
    }

    /** Returns whether the token is an unterminated comment, which the server must reject. */
    private static boolean isOpenComment(String text, Token token) {
        return token.end() == text.length()
                && text.startsWith("/*", token.start())
                && VendorTokenizer.tokens(text.substring(token.start()) + ' ', Vendor.NEXTVAL)
                                .size()
                        == 1;
    }

    /** Returns whether the string can be sent unchanged as one statement. */
    public boolean isOne() {
        return plain;
    }

    public List<Part> parts() {
        return parts;
    }

    /** Returns the total number of bind parameters. */
    public int parameters() {
        return parts.stream().mapToInt(Part::parameters).sum();
    }
}
