package io.nextval.rules;

/**
 * Finds where a quoted text or a comment ends, for the lexers of the driver and of the server. They
 * differ in what opens one, because the driver must read statements as each vendor does. Stateless.
 */
public final class SqlSpans {
    /** The text ends before the closing quote, or within the comment. */
    public static final int UNTERMINATED = -1;

    private SqlSpans() {}

    /** Returns the offset after the closing quote. A doubled quote does not close the text. */
    public static int quotedEnd(String text, int open, char close, boolean backslashEscapes) {
        int at = open + 1;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '\\' && backslashEscapes) {
                at += 2;
            } else if (c != close) {
                at++;
            } else if (at + 1 < text.length() && text.charAt(at + 1) == close) {
                at += 2;
            } else {
                return at + 1;
            }
        }
        return UNTERMINATED;
    }

    /** Returns the offset after the next occurrence of the tag that ends at {@code tagEnd}. */
    public static int dollarQuotedEnd(String text, int open, int tagEnd) {
        String tag = text.substring(open, tagEnd);
        int close = text.indexOf(tag, tagEnd);
        return close < 0 ? UNTERMINATED : close + tag.length();
    }

    /** Returns the offset of the next line break, or the length of the text. */
    public static int lineEnd(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    /** Returns the offset after the block comment that opens at {@code open}. */
    public static int blockCommentEnd(String text, int open, boolean nests) {
        int depth = 1;
        int at = open + 2;
        while (at < text.length()) {
            if (text.startsWith("*/", at)) {
                at += 2;
                if (--depth == 0) {
                    return at;
                }
            } else if (nests && text.startsWith("/*", at)) {
                at += 2;
                depth++;
            } else {
                at++;
            }
        }
        return UNTERMINATED;
    }
}
