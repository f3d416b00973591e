package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Method;
import java.sql.PreparedStatement;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the application's parameter bindings, to replay them for each row of a batch. A stream is
 * bound only at execution, because it can be read only once.
 */
final class BoundRow {
    private static final class Setter {
        final Method method;
        final Object[] args;

        Setter(Method method, Object[] args) {
            this.method = method;
            this.args = args;
        }
    }

    private final Map<Integer, Setter> setters = new TreeMap<>();

    /** Remembers a parameter, and binds it at once unless it is a stream. */
    @Nullable Object set(PreparedStatement statement, Method method, Object[] args)
            throws Throwable {
        Object[] kept = args.clone();
        kept[1] = copied(kept[1]);
        Setter setter = new Setter(method, kept);
        if (!isStream(setter)) {
            Handler.call(statement, method, args);
        }
        setters.put((Integer) args[0], setter);
        return null;
    }

    void clear() {
        setters.clear();
    }

    BoundRow copy() {
        BoundRow copy = new BoundRow();
        copy.setters.putAll(setters);
        return copy;
    }

    void replay(PreparedStatement statement) throws Throwable {
        for (Setter setter : setters.values()) {
            Handler.call(statement, setter.method, setter.args);
        }
    }

    /** Returns the bound values that are strings. */
    Set<String> texts() {
        Set<String> texts = new HashSet<>();
        for (Setter setter : setters.values()) {
            if (setter.args[1] instanceof String text) {
                texts.add(text);
            }
        }
        return texts;
    }

    void replayStreams(PreparedStatement statement) throws Throwable {
        for (Setter setter : setters.values()) {
            if (isStream(setter)) {
                Handler.call(statement, setter.method, setter.args);
            }
        }
    }

    private static boolean isStream(Setter setter) {
        Object value = setter.args[1];
        return value instanceof InputStream || value instanceof Reader;
    }

    /** Copies a mutable value, which the application may change before the batch runs. */
    @SuppressWarnings("JavaUtilDate") // the class of JDBC's times
    private static Object copied(Object value) {
        if (value instanceof byte[] bytes) {
            return bytes.clone();
        }
        return value instanceof java.util.Date date ? date.clone() : value;
    }
}
