package io.nextval.server.instruments;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;

import io.nextval.server.threads.Background;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;
import org.slf4j.helpers.MessageFormatter;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a repeating error from flooding the log. Thread-safe.
 *
 * <p>Warnings, errors and messages with a stack trace are limited twice in each minute: for each
 * message, and for each logger, because Ratis builds many messages by concatenation so that no two
 * are equal. When the minute ends, one line says how many were suppressed. The filter is installed
 * by code and not by the configuration, so it also covers an operator's own {@code logback.xml}.
 */
public final class LogThrottle extends TurboFilter {
    static final int LINES_PER_MESSAGE = 20;
    static final int LINES_PER_LOGGER = 100;

    /** A stack trace counts as this many lines. */
    static final int LINES_PER_TRACE = 10;

    private static final int SAMPLE_CHARS_MAX = 300;
    private static final Marker SUMMARY = MarkerFactory.getDetachedMarker("summary");

    /** The audit log must be complete, and slow calls have a limit of their own. */
    private static final Set<String> EXEMPT = Set.of(AuditLog.LOGGER, SlowCalls.class.getName());

    private final Executor atEndOfPeriod;

    /** For each logger that has logged in its current period. Guarded by this. */
    private final Map<Logger, Period> periods = new HashMap<>();

    private static final class Period {
        /** Only messages that were written are in it, so it is bounded. */
        private final Map<String, Integer> linesByMessage = new HashMap<>();

        private int lines;
        private long suppressed;
        private Level worst = Level.INFO;
        private String sample = "";
    }

    private LogThrottle(Executor atEndOfPeriod) {
        this.atEndOfPeriod = atEndOfPeriod;
    }

    /** Limits the log of this process, if it logs through Logback. */
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            install(context, Background.after(1, TimeUnit.MINUTES));
        }
    }

    static void install(LoggerContext context, Executor atEndOfPeriod) {
        LogThrottle throttle = new LogThrottle(atEndOfPeriod);
        context.addListener(new Reinstaller(throttle));
        throttle.addTo(context);
    }

    private void addTo(LoggerContext context) {
        start();
        context.addTurboFilter(this);
    }

    /** Logback calls this before it checks the level, and with no format for isWarnEnabled. */
    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        if (format == null
                || !level.isGreaterOrEqual(Level.INFO) // debug output is never throttled
                || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        boolean trace = cause != null || MessageFormatter.getThrowableCandidate(arguments) != null;
        if (!(trace || level.isGreaterOrEqual(Level.WARN))
                || SUMMARY.equals(marker)
                || EXEMPT.contains(logger.getName())) {
            return FilterReply.NEUTRAL;
        }
        String text = MessageFormatter.arrayFormat(format, arguments).getMessage();
        String message = format.equals("{}") ? text : format;
        return admits(logger, level, message, text, trace ? LINES_PER_TRACE : 1)
                ? FilterReply.NEUTRAL
                : FilterReply.DENY;
    }

    private synchronized boolean admits(
            Logger logger, Level level, String message, String text, int lines) {
        Period period = periods.get(logger);
        if (period == null) {
            period = new Period();
            periods.put(logger, period);
            atEndOfPeriod.execute(() -> summarize(logger));
        }
        if (period.lines < LINES_PER_LOGGER
                && period.linesByMessage.getOrDefault(message, 0) < LINES_PER_MESSAGE) {
            period.lines += lines;
            period.linesByMessage.merge(message, lines, Integer::sum);
            return true;
        }
        period.suppressed++;
        if (level.isGreaterOrEqual(period.worst)) {
            period.worst = level;
            period.sample = text.substring(0, Math.min(text.length(), SAMPLE_CHARS_MAX));
        }
        return false;
    }

    private void summarize(Logger logger) {
        Period period;
        synchronized (this) {
            period = periods.remove(logger);
        }
        if (period != null && period.suppressed > 0) {
            logger.log(
                    SUMMARY,
                    Logger.FQCN,
                    Level.toLocationAwareLoggerInteger(period.worst),
                    "suppressed {} repeated messages in the last minute, such as: {}",
                    new Object[] {period.suppressed, period.sample},
                    null);
        }
    }

    /** Logback drops all filters when it reads a changed configuration. */
    private record Reinstaller(LogThrottle throttle) implements LoggerContextListener {
        @Override
        public boolean isResetResistant() {
            return true;
        }

        @Override
        public void onReset(LoggerContext context) {
            throttle.addTo(context);
        }

        @Override
        public void onStart(LoggerContext context) {}

        @Override
        public void onStop(LoggerContext context) {}

        @Override
        public void onLevelChange(Logger logger, Level level) {}
    }
}
