package io.nextval.numbering;

import io.nextval.client.LogText;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** The log of the numbering. Thread-safe. */
public final class Log {
    private static final int REMEMBERED_MAX = 10_000;
    private static final int FRAMES_MAX = 5;

    private final BiConsumer<Level, String> out;
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    public Log(String name) {
        this(Logger.getLogger(name));
    }

    public Log(Logger logger) {
        this.out = logger::log;
    }

    /**
     * For a program with another logging library. Numbering after the commit logs only warnings.
     */
    public Log(Consumer<String> warnings) {
        this.out = (level, message) -> warnings.accept(message);
    }

    private Log(Log whole, String subject) {
        this.out = (level, message) -> whole.out.accept(level, oneLine(subject) + ": " + message);
    }

    /** Returns a log whose messages begin with a subject, and that remembers its own failures. */
    public Log about(String subject) {
        return new Log(this, subject);
    }

    /** User text must not start a log line of its own. */
    public static String oneLine(@Nullable Object text) {
        return LogText.oneLine(String.valueOf(text));
    }

    public void write(Level level, String message) {
        out.accept(level, oneLine(message));
    }

    /** Warns that an action has failed, unless its last attempt failed in the same way. */
    public void failed(String action, Throwable cause) {
        if (lastFailures.size() >= REMEMBERED_MAX) {
            lastFailures.clear();
        }
        String kind = cause.getClass().getName() + SqlStates.of(cause);
        if (!kind.equals(lastFailures.put(action, kind))) {
            write(Level.WARNING, failure(action, cause) + origin(cause));
        }
    }

    /** Where an unexpected exception was thrown. A whole trace would print user text as lines. */
    private static String origin(Throwable cause) {
        return cause instanceof SQLException
                ? ""
                : Arrays.stream(cause.getStackTrace())
                        .limit(FRAMES_MAX)
                        .map(frame -> ", at " + frame)
                        .collect(Collectors.joining());
    }

    public static String failure(String action, Throwable cause) {
        return "could not "
                + action
                + ": "
                + (cause instanceof SQLException ? cause.getMessage() : cause);
    }

    public void succeeded(String action) {
        lastFailures.remove(action);
    }
}
