package io.nextval.server.cli.number;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers from one to another, both included. */
public record Span(long first, long last) {
    private static final Pattern TEXT = Pattern.compile("(-?[0-9]{1,18})-(-?[0-9]{1,18})");

    /** Reads the text of {@link #toString}; null for any other. */
    public static @Nullable Span parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        Span span = new Span(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
        return span.first <= span.last ? span : null;
    }

    boolean contains(Span other) {
        return first <= other.first && other.last <= last;
    }

    @Override
    public String toString() {
        return first + "-" + last;
    }
}
