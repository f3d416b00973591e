package io.nextval.server.endpoint.http;

import java.util.Collection;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Writes one JSON text. Used by one thread. */
public final class Json {
    private final StringBuilder out = new StringBuilder(4_096);

    /** Whether something stands before what comes next in the same braces. */
    private boolean comma;

    private final boolean quotesIntegers;

    public Json() {
        this(false);
    }

    /**
     * @param quotesIntegers whether integers are written as strings, which JavaScript does not
     *     round above 2^53
     */
    public Json(boolean quotesIntegers) {
        this.quotesIntegers = quotesIntegers;
    }

    /** An object with what {@code fields} writes. */
    public Json object(Runnable fields) {
        return enclosed('{', fields, '}');
    }

    /** An object in an object. */
    public Json object(String name, Runnable fields) {
        key(name);
        comma = false;
        return enclosed('{', fields, '}');
    }

    /** An array in an array. */
    public <T> Json array(Collection<T> items, BiConsumer<Json, T> write) {
        return enclosed('[', () -> items.forEach(item -> write.accept(this, item)), ']');
    }

    /** An array in an object: each item as {@code write} writes it. */
    public <T> Json array(String name, Collection<T> items, BiConsumer<Json, T> write) {
        key(name);
        comma = false;
        return enclosed('[', () -> items.forEach(item -> write.accept(this, item)), ']');
    }

    private Json enclosed(char begin, Runnable inside, char end) {
        separate();
        out.append(begin);
        comma = false;
        inside.run();
        out.append(end);
        comma = true;
        return this;
    }

    private void separate() {
        if (comma) {
            out.append(',');
        }
        comma = true;
    }

    private void key(String name) {
        separate();
        quote(name);
        out.append(':');
    }

    public Json field(String name, String text) {
        key(name);
        quote(text);
        return this;
    }

    public Json field(String name, boolean value) {
        key(name);
        out.append(value);
        return this;
    }

    public Json field(String name, long value) {
        key(name);
        return integer(value);
    }

    /** A finite number. */
    public Json field(String name, double value) {
        key(name);
        out.append(value);
        return this;
    }

    /** An item of an array. */
    public Json item(String text) {
        separate();
        quote(text);
        return this;
    }

    /** An item of an array. */
    public Json item(long value) {
        separate();
        return integer(value);
    }

    private Json integer(long value) {
        if (quotesIntegers) {
            quote(Long.toString(value));
        } else {
            out.append(value);
        }
        return this;
    }

    private void quote(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < 0x20 || c == '<' || Character.isSurrogate(c)) {
                // A lone surrogate has no bytes in UTF-8, and a pair may be written so as well.
                out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
