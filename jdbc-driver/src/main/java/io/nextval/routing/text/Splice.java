package io.nextval.routing.text;

/** A statement's text with some of its tokens replaced, from left to right. */
final class Splice {
    private final SqlText sql;
    private final StringBuilder out = new StringBuilder();
    private int copied;

    Splice(SqlText sql) {
        this.sql = sql;
    }

    /** Replaces the tokens from {@code first} through {@code last}. */
    Splice replace(int first, int last, String text) {
        out.append(sql.whole(), copied, sql.start(first)).append(text);
        copied = sql.end(last);
        return this;
    }

    /** Skips the given tokens and returns the text between the previous cut and them. */
    String cut(int first, int last) {
        out.append(sql.whole(), copied, sql.start(first));
        copied = sql.end(last);
        String piece = out.toString();
        out.setLength(0);
        return piece;
    }

    String rest() {
        out.append(sql.whole(), copied, sql.whole().length());
        copied = sql.whole().length();
        return out.toString();
    }
}
