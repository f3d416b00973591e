package io.nextval.routing.text;

import io.nextval.rules.SqlSpans;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Splits a statement into tokens by a vendor's quoting rules. It accepts any input, and every
 * character belongs to one token. An unterminated quote or comment extends to the end.
 */
public final class VendorTokenizer {
    private final String text;
    private final Vendor vendor;
    private final List<Token> tokens = new ArrayList<>();
    private boolean inCodeComment;

    private VendorTokenizer(String text, Vendor vendor) {
        this.text = text;
        this.vendor = vendor;
    }

    public static List<Token> tokens(String text, Vendor vendor) {
        VendorTokenizer tokenizer = new VendorTokenizer(text, vendor);
        int position = 0;
        while (position < text.length()) {
            position = tokenizer.token(position);
        }
        return tokenizer.tokens;
    }

    /** Adds the token that starts here. Returns where it ends. */
    private int token(int start) {
        char c = text.charAt(start);
        if (Character.isWhitespace(c)) {
            return add(Token.Kind.SPACE, start, spaces(start));
        }
        if (isCodeComment(text, start, vendor)) {
            inCodeComment = true;
            return add(Token.Kind.COMMENT, start, afterVersion(start));
        }
        if (inCodeComment && c == '*' && at(start + 1) == '/') {
            inCodeComment = false;
            return add(Token.Kind.COMMENT, start, start + 2);
        }
        if (isComment(start)) {
            return add(Token.Kind.COMMENT, start, comment(start));
        }
        if (c == '\'') {
            return add(Token.Kind.STRING, start, quoted(start, '\'', vendor.hasBackslashes()));
        }
        if (c == '"' || (c == '`' && vendor.hasBackticks())) {
            boolean backslashes = c == '"' && vendor.hasBackslashes();
            return add(Token.Kind.QUOTED, start, quoted(start, c, backslashes));
        }
        if (c == '[' && vendor.hasBrackets()) {
            return add(Token.Kind.QUOTED, start, quoted(start, ']', false));
        }
        if (c == '$' && vendor.hasDollarQuotes()) {
            int end = dollarQuoted(start);
            if (end > start) {
                return add(Token.Kind.STRING, start, end);
            }
        }
        if (c == '?') {
            return questionMark(start);
        }
        int name = vendor.hasNamesFromDigits() ? nameFromDigit(start) : start;
        if (name > start) {
            return add(Token.Kind.WORD, start, name);
        }
        if (isDigit(c) || (c == '.' && isDigit(at(start + 1)) && !followsName(start))) {
            return add(Token.Kind.NUMBER, start, number(start));
        }
        return isWordStart(c) ? word(start) : symbol(start);
    }

    /** The end of a name that begins with a digit or a dollar sign, or start if it is none. */
    private int nameFromDigit(int start) {
        char first = text.charAt(start);
        if (!isDigit(first) && first != '$') {
            return start;
        }
        int end = start;
        while (isWordPart(at(end))) {
            end++;
        }
        boolean qualified = at(start - 1) == '.' && followsName(start - 1);
        return qualified || !isNumber(text.substring(start, end).toLowerCase(Locale.ROOT), end)
                ? end
                : start;
    }

    /** Whether a word that begins with a digit is a number, and not a name. */
    private boolean isNumber(String word, int end) {
        int digits = 0;
        while (digits < word.length() && isDigit(word.charAt(digits))) {
            digits++;
        }
        if (digits == word.length()) {
            return true;
        }
        char next = digits + 1 < word.length() ? word.charAt(digits + 1) : at(end);
        boolean exponent =
                word.charAt(digits) == 'e' && (isDigit(next) || next == '+' || next == '-');
        return digits > 0 && (exponent || word.matches("0x[0-9a-f]+|0b[01]+"));
    }

    /** Returns whether a name ends at this offset, so that a dot here is a qualifier. */
    private boolean followsName(int start) {
        if (!vendor.hasNamesFromDigits()) {
            return false;
        }
        for (int i = tokens.size() - 1; i >= 0 && tokens.get(i).end() >= start; i--) {
            Token token = tokens.get(i);
            boolean name = token.kind() == Token.Kind.WORD || token.kind() == Token.Kind.QUOTED;
            if (token.end() == start) {
                return name;
            }
        }
        return false;
    }

    private int word(int start) {
        int end = start + 1;
        while (end < text.length() && isWordPart(text.charAt(end))) {
            end++;
        }
        if (at(end) == '\'') {
            int prefixed = prefixedText(start, end);
            if (prefixed > end) {
                return add(Token.Kind.STRING, start, prefixed);
            }
        }
        boolean unicode = end == start + 1 && (text.charAt(start) | 0x20) == 'u' && at(end) == '&';
        if (unicode && at(end + 1) == '\'') {
            return add(Token.Kind.STRING, start, quoted(end + 1, '\'', false));
        }
        if (unicode && at(end + 1) == '"') {
            return add(Token.Kind.QUOTED, start, quoted(end + 1, '"', false));
        }
        return add(Token.Kind.WORD, start, end);
    }

    /** Returns the end of a prefixed string, or {@code quote} if the word is not a prefix. */
    private int prefixedText(int start, int quote) {
        char first = (char) (text.charAt(start) | 0x20);
        char last = (char) (text.charAt(quote - 1) | 0x20);
        int length = quote - start;
        boolean national = length == 2 && first == 'n' && last == 'q';
        if (vendor.hasQuoteTexts() && ((length == 1 && first == 'q') || national)) {
            return quoteText(quote);
        }
        if (length != 1) {
            return quote;
        }
        return switch (first) {
            case 'e' -> vendor.hasEscapeTexts() ? quoted(quote, '\'', true) : quote;
            case 'n' -> quoted(quote, '\'', vendor.hasBackslashes());
            case 'b', 'x' -> quoted(quote, '\'', false);
            default -> quote;
        };
    }

    /** Returns the end of an Oracle string such as {@code q'[it's]'}. */
    private int quoteText(int quote) {
        char open = at(quote + 1);
        char close =
                switch (open) {
                    case '[' -> ']';
                    case '{' -> '}';
                    case '(' -> ')';
                    case '<' -> '>';
                    default -> open;
                };
        int end = quote + 2;
        while (end < text.length()) {
            if (text.charAt(end) == close && at(end + 1) == '\'') {
                return end + 2;
            }
            end++;
        }
        return text.length();
    }

    private int quoted(int start, char quote, boolean backslashes) {
        return orEnd(SqlSpans.quotedEnd(text, start, quote, backslashes));
    }

    private int orEnd(int end) {
        return end == SqlSpans.UNTERMINATED ? text.length() : end;
    }

    /** Returns the end of the dollar-quoted string at {@code start}, or {@code start} if none. */
    private int dollarQuoted(int start) {
        if (start > 0 && isWordPart(text.charAt(start - 1))) {
            return start;
        }
        int end = start + 1;
        while (end < text.length() && text.charAt(end) != '$') {
            char c = text.charAt(end);
            boolean legal = end == start + 1 ? isWordStart(c) : isWordPart(c);
            if (!legal || !vendor.hasDollarTags()) {
                return start;
            }
            end++;
        }
        if (end >= text.length()) {
            return start;
        }
        return orEnd(SqlSpans.dollarQuotedEnd(text, start, end + 1));
    }

    /** Returns whether the token opens an executable comment. */
    static boolean opensCode(String text, Token token, Vendor vendor) {
        return token.kind() == Token.Kind.COMMENT && isCodeComment(text, token.start(), vendor);
    }

    private static boolean isCodeComment(String text, int start, Vendor vendor) {
        return vendor.hasCodeInComments()
                && (text.startsWith("/*!", start) || text.startsWith("/*M!", start));
    }

    private int afterVersion(int start) {
        int end = text.indexOf('!', start) + 1;
        while (isDigit(at(end))) {
            end++;
        }
        return end;
    }

    private boolean isComment(int start) {
        char c = text.charAt(start);
        char next = at(start + 1);
        if (c == '-' && next == '-') {
            boolean needsSpace = vendor == Vendor.MARIADB;
            return !needsSpace || start + 2 >= text.length() || at(start + 2) <= ' ';
        }
        return (c == '/' && next == '*') || (c == '#' && vendor.hasHashComments());
    }

    private int comment(int start) {
        return text.charAt(start) == '/'
                ? orEnd(SqlSpans.blockCommentEnd(text, start, vendor.hasNestedComments()))
                : SqlSpans.lineEnd(text, start);
    }

    private int questionMark(int start) {
        if (at(start + 1) == '?' && vendor.hasEscapedQuestionMarks()) {
            return add(Token.Kind.SYMBOL, start, start + 2);
        }
        int end = start + 1;
        while (vendor.hasNumberedParameters() && isDigit(at(end))) {
            end++;
        }
        return add(Token.Kind.PLACEHOLDER, start, end);
    }

    private int symbol(int start) {
        if (text.charAt(start) == ':') {
            if (at(start + 1) == ':') {
                return add(Token.Kind.SYMBOL, start, start + 2);
            }
            if (vendor.hasColonParameters() && isWordPart(at(start + 1))) {
                int end = start + 2;
                while (end < text.length() && isWordPart(text.charAt(end))) {
                    end++;
                }
                return add(Token.Kind.PLACEHOLDER, start, end);
            }
        }
        return add(Token.Kind.SYMBOL, start, start + 1);
    }

    private int number(int start) {
        int end = start;
        while (end < text.length()) {
            char c = text.charAt(end);
            boolean sign = (c == '+' || c == '-') && (text.charAt(end - 1) | 0x20) == 'e';
            if (!isWordPart(c) && c != '.' && !(sign && end > start)) {
                break;
            }
            end++;
        }
        return end;
    }

    private int spaces(int start) {
        int end = start + 1;
        while (end < text.length() && Character.isWhitespace(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private int add(Token.Kind kind, int start, int end) {
        int bounded = Math.min(end, text.length());
        tokens.add(new Token(kind, start, bounded));
        return bounded;
    }

    /** Returns the character, or 0 if the position is out of range. */
    private char at(int position) {
        return position >= 0 && position < text.length() ? text.charAt(position) : 0;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isWordStart(char c) {
        return Character.isLetter(c) || c == '_' || c == '@' || Character.isSurrogate(c);
    }

    private boolean isWordPart(char c) {
        return isWordStart(c)
                || Character.isDigit(c)
                || c == '$'
                || (c == '#' && !vendor.hasHashComments());
    }
}
