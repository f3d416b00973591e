package io.nextval.sql.text;

import io.nextval.rules.SqlSpans;

/**
 * Cuts SQL text into its lexical pieces: just enough to know what is quoted and what is a comment.
 * Every character belongs to one piece; nothing is an error here. Not thread-safe.
 *
 * <p>The rules are PostgreSQL's with standard_conforming_strings: quotes are doubled inside quotes,
 * or follow a backslash in {@code E'…'}, a name may be in MariaDB's backticks too, {@code --} runs
 * to the end of the line, block comments nest, {@code $tag$} quotes up to the same tag.
 */
public final class Scanner {

    /** What a piece is. Numbers are words; a symbol is one character. */
    public enum Kind {
        SPACE,
        COMMENT,
        WORD,
        STRING,
        QUOTED_NAME,
        DOLLAR_STRING,
        SYMBOL
    }

    private final String text;
    private Kind kind = Kind.SPACE;
    private int start;
    private int end;
    private boolean terminated = true;

    public Scanner(String text, int from) {
        this.text = text;
        this.start = from;
        this.end = from;
    }

    /** Moves to the next piece; returns false at the end of the text. */
    public boolean next() {
        if (end == text.length()) {
            return false;
        }
        start = end;
        terminated = true;
        char c = text.charAt(start);
        if (isSpace(c)) {
            kind = Kind.SPACE;
            end = start + 1;
            while (end < text.length() && isSpace(text.charAt(end))) {
                end++;
            }
        } else if ((c == 'e' || c == 'E') && text.startsWith("'", start + 1)) {
            kind = Kind.STRING;
            quoted(start + 1, true);
        } else if (isWordPart(c)) {
            kind = Kind.WORD;
            end = wordEnd(start);
        } else if (c == '\'') {
            kind = Kind.STRING;
            quoted(start, false);
        } else if (c == '"' || c == '`') {
            kind = Kind.QUOTED_NAME;
            quoted(start, false);
        } else if (text.startsWith("--", start)) {
            kind = Kind.COMMENT;
            end = SqlSpans.lineEnd(text, start);
        } else if (text.startsWith("/*", start)) {
            kind = Kind.COMMENT;
            endAt(SqlSpans.blockCommentEnd(text, start, true));
        } else if (c != '$' || !dollarString()) {
            kind = Kind.SYMBOL;
            end = start + 1;
        }
        return true;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the offset of the piece's first character. */
    public int start() {
        return start;
    }

    /** Returns the offset after the piece's last character. */
    public int end() {
        return end;
    }

    /** Returns false if the text ended within the quotes or the comment. */
    public boolean terminated() {
        return terminated;
    }

    /** Returns the piece's only character if it is a symbol, else 0. */
    public char symbol() {
        return kind == Kind.SYMBOL ? text.charAt(start) : 0;
    }

    public String piece() {
        return text.substring(start, end);
    }

    private void quoted(int open, boolean escapes) {
        endAt(SqlSpans.quotedEnd(text, open, text.charAt(open), escapes));
    }

    private boolean dollarString() {
        int tagEnd = start + 1;
        while (tagEnd < text.length() && isWordPart(text.charAt(tagEnd))) {
            tagEnd++;
        }
        boolean tagged = tagEnd > start + 1;
        if (tagEnd == text.length()
                || text.charAt(tagEnd) != '$'
                || (tagged && isDigit(text.charAt(start + 1)))) {
            return false;
        }
        kind = Kind.DOLLAR_STRING;
        endAt(SqlSpans.dollarQuotedEnd(text, start, tagEnd + 1));
        return true;
    }

    private void endAt(int offset) {
        terminated = offset != SqlSpans.UNTERMINATED;
        end = terminated ? offset : text.length();
    }

    private int wordEnd(int from) {
        int at = from;
        while (at < text.length() && (isWordPart(text.charAt(at)) || text.charAt(at) == '$')) {
            at++;
        }
        return at;
    }

    public static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    public static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isWordPart(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || c == '_'
                || c >= 0x80
                || isDigit(c);
    }
}
