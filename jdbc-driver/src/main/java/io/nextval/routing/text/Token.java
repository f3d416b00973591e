package io.nextval.routing.text;

/** A token, from offset {@code start} (inclusive) to {@code end} (exclusive). */
public record Token(Kind kind, int start, int end) {
    public enum Kind {
        SPACE,
        COMMENT,
        /** An identifier or keyword without quotes. */
        WORD,
        /** An identifier in the vendor's quotes. */
        QUOTED,
        /** A string literal, including its prefix and quotes. */
        STRING,
        NUMBER,
        /** A bind parameter. */
        PLACEHOLDER,
        /** One other character, or {@code ::}, or an escaped question mark. */
        SYMBOL
    }

    public boolean isSignificant() {
        return kind != Kind.SPACE && kind != Kind.COMMENT;
    }
}
