package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A statement's tokens without spaces and comments. Tests of a token return false for an index that
 * is out of range.
 */
public final class SqlText {
    /** An optionally qualified name; {@code next} is the index of the token after it. */
    public record Name(@Nullable String qualifier, String name, int next) {}

    private final String text;
    private final Vendor vendor;
    private final Vendor naming;
    private final List<Token> tokens;
    private final boolean piece;
    private final boolean codeInComments;

    public SqlText(String text, Vendor vendor) {
        this(text, vendor, vendor);
    }

    /** See {@link Router#naming}. */
    SqlText(String text, Vendor vendor, Vendor naming) {
        this(text, vendor, naming, false);
    }

    private SqlText(String text, Vendor vendor, Vendor naming, boolean piece) {
        List<Token> all = VendorTokenizer.tokens(text, vendor);
        this.text = text;
        this.vendor = vendor;
        this.naming = naming;
        this.tokens = all.stream().filter(Token::isSignificant).toList();
        this.piece = piece;
        this.codeInComments =
                all.stream().anyMatch(each -> VendorTokenizer.opensCode(text, each, vendor));
    }

    /** Tokenizes a code fragment from a string literal, which may begin and end anywhere. */
    SqlText piece(String code) {
        return new SqlText(code, vendor, naming, true);
    }

    boolean isPiece() {
        return piece;
    }

    /** Returns whether there is an executable comment, such as {@code /*!50003 … }. */
    boolean hasCodeInComments() {
        return codeInComments;
    }

    /** Returns whether the previous word may continue in another fragment or a placeholder. */
    boolean isCut(int index) {
        boolean open = is(index - 1, Token.Kind.WORD);
        return open
                && (index >= size()
                        ? end(index - 1) == text.length()
                        : isSymbol(index, "%") && start(index) == end(index - 1));
    }

    /** Returns the statement without the comments that the cluster does not know. */
    SqlText forCluster() {
        if (!vendor.hasHashComments() || text.indexOf('#') < 0) {
            return this;
        }
        StringBuilder plain = new StringBuilder();
        for (Token token : VendorTokenizer.tokens(text, vendor)) {
            if (token.kind() != Token.Kind.COMMENT || text.charAt(token.start()) != '#') {
                plain.append(text, token.start(), token.end());
            }
        }
        return new SqlText(plain.toString().stripTrailing(), vendor, naming);
    }

    String whole() {
        return text;
    }

    Vendor vendor() {
        return vendor;
    }

    Vendor naming() {
        return naming;
    }

    public int size() {
        return tokens.size();
    }

    public boolean is(int index, Token.Kind kind) {
        return index >= 0 && index < tokens.size() && tokens.get(index).kind() == kind;
    }

    public int start(int index) {
        return tokens.get(index).start();
    }

    int end(int index) {
        return tokens.get(index).end();
    }

    String text(int index) {
        return text.substring(start(index), end(index));
    }

    /** Returns the text of the tokens from {@code from} up to, but excluding, {@code to}. */
    String text(int from, int to) {
        return from >= to ? "" : text.substring(start(from), end(to - 1));
    }

    /** The word in lower case, or empty if there is none. */
    String word(int index) {
        return is(index, Token.Kind.WORD) ? text(index).toLowerCase(Locale.ROOT) : "";
    }

    public boolean isWord(int index, String word) {
        return is(index, Token.Kind.WORD)
                && end(index) - start(index) == word.length()
                && text.regionMatches(true, start(index), word, 0, word.length());
    }

    /** Whether these words follow one another from here. */
    boolean areWords(int index, String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!isWord(index + i, words[i])) {
                return false;
            }
        }
        return true;
    }

    public boolean isSymbol(int index, String symbol) {
        return is(index, Token.Kind.SYMBOL)
                && end(index) - start(index) == symbol.length()
                && text.startsWith(symbol, start(index));
    }

    public boolean isIdentifier(int index) {
        return is(index, Token.Kind.WORD) || is(index, Token.Kind.QUOTED);
    }

    /** Returns the identifier, unquoted and case-folded for the cluster. */
    public String identifier(int index) {
        boolean quoted = is(index, Token.Kind.QUOTED);
        Vendor rules = text.charAt(start(index)) == '[' ? vendor : naming;
        return rules.fold(quoted ? literal(index).value() : text(index), quoted);
    }

    /** The name that starts here, or null. */
    @Nullable Name name(int index) {
        if (!isIdentifier(index)) {
            return null;
        }
        String qualifier = null;
        String name = identifier(index);
        int next = index + 1;
        while (isSymbol(next, ".") && isIdentifier(next + 1)) {
            qualifier = name;
            name = identifier(next + 1);
            next += 2;
        }
        return new Name(qualifier, name, next);
    }

    /** Decodes a string literal or quoted identifier. */
    public Literal literal(int index) {
        return Literal.of(text(index), vendor);
    }

    /** Returns the first index of the symbol in the range, outside parentheses, or -1. */
    int find(int from, int to, String symbol) {
        int depth = 0;
        for (int i = from; i < to; i++) {
            if (isSymbol(i, "(")) {
                depth++;
            } else if (isSymbol(i, ")")) {
                depth--;
            } else if (depth == 0 && isSymbol(i, symbol)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the index of the matching closing parenthesis, or {@link #size} if there is none. */
    int closing(int open) {
        int depth = 0;
        for (int i = open; i < size(); i++) {
            if (isSymbol(i, "(")) {
                depth++;
            } else if (isSymbol(i, ")")) {
                depth--;
                if (depth == 0) {
                    return i;
                }
            }
        }
        return size();
    }

    /** How many bind parameters there are before this token. */
    int placeholdersBefore(int index) {
        int count = 0;
        for (int i = 0; i < index && i < size(); i++) {
            if (is(i, Token.Kind.PLACEHOLDER)) {
                count++;
            }
        }
        return count;
    }
}
