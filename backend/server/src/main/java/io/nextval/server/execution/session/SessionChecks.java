package io.nextval.server.execution.session;

import io.nextval.jdbc.functions.time.Zones;
import io.nextval.server.execution.errors.Hints;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.program.SessionVariable;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What SET, RESET and SHOW may name, and the form in which a value is kept. Stateless. */
public final class SessionChecks {

    private static final List<String> ISOLATION_LEVELS =
            List.of("serializable", "repeatable read", "read committed", "read uncommitted");

    /** UTF-8 in the words of PostgreSQL and of MariaDB. */
    private static final List<String> ENCODINGS = List.of("utf8", "unicode", "utf8mb4", "utf8mb3");

    /** Other client encodings of PostgreSQL. Poolers set them; the session stays in UTF-8. */
    private static final Pattern OTHER_ENCODING =
            Pattern.compile(
                    "sqlascii|latin[0-9]+|win[0-9]+|iso8859[0-9]+|koi8[ru]|euc(jp|kr|cn|tw)");

    private static final List<String> TRUE = List.of("on", "true", "yes", "1");
    private static final List<String> FALSE = List.of("off", "false", "no", "0");
    private static final Pattern TIME = Pattern.compile("(\\d{1,18})\\s*(us|ms|s|min|h|d)?");
    private static final Map<String, Long> UNIT_MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final long MICROS_PER_MILLI = 1_000;
    private static final long MILLIS_MAX = Integer.MAX_VALUE;
    private static final int SHOWN_CHARS_MAX = 100;

    private SessionChecks() {}

    /**
     * The variable with this name.
     *
     * @throws SqlException 42704 if there is none
     */
    public static SessionVariable known(String name) throws SqlException {
        SessionVariable variable = SessionVariable.of(name);
        if (variable != null) {
            return variable;
        }
        List<String> names =
                Arrays.stream(SessionVariable.values()).map(SessionVariable::variable).toList();
        throw new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "unrecognized configuration parameter \"" + shortened(name) + '"',
                "",
                NearestName.of(name, names)
                        .map(Hints::didYouMean)
                        .orElse("SHOW ALL lists the parameters"),
                0);
    }

    /**
     * The variable with this name, which can be set.
     *
     * @throws SqlException 42704 if there is none, 55P02 if it is fixed
     */
    static SessionVariable settable(String name) throws SqlException {
        SessionVariable variable = known(name);
        if (!variable.settable()) {
            throw new SqlException(
                    SqlState.READ_ONLY_PARAMETER,
                    "parameter \"" + variable.variable() + "\" cannot be changed",
                    "",
                    "",
                    0);
        }
        return variable;
    }

    /**
     * A value as it is kept and shown; null, for the default, stays null.
     *
     * @throws SqlException 22023 if the variable takes no such value
     */
    static @Nullable String value(SessionVariable variable, @Nullable String value)
            throws SqlException {
        if (value == null) {
            return null;
        }
        return switch (variable.form()) {
            case TEXT, FIXED -> value;
            case BOOLEAN -> flag(variable.variable(), value);
            case ISOLATION -> isolation(variable.variable(), value);
            case MILLIS -> millis(variable.variable(), value);
            case ENCODING -> encoding(variable.variable(), value);
            case ZONE -> zone(variable.variable(), value);
        };
    }

    /** An isolation level; there is only its name, since no statement depends on another. */
    static String isolation(String name, String value) throws SqlException {
        String level = value.trim().toLowerCase(Locale.ROOT).replaceAll("[\\s_-]+", " ");
        if (!ISOLATION_LEVELS.contains(level)) {
            throw bad(name, value, "the levels are " + String.join(", ", ISOLATION_LEVELS));
        }
        return level;
    }

    /** {@code on} or {@code off}. */
    static String flag(String name, String value) throws SqlException {
        String said = value.trim().toLowerCase(Locale.ROOT);
        if (TRUE.contains(said)) {
            return "on";
        } else if (FALSE.contains(said)) {
            return "off";
        }
        throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "parameter \"" + name + "\" requires a Boolean value",
                "The value was \"" + shortened(value) + "\".",
                "write on or off",
                0);
    }

    private static String millis(String name, String value) throws SqlException {
        String hint = "write milliseconds, or a number with one of us, ms, s, min, h, d";
        Matcher said = TIME.matcher(value.trim().toLowerCase(Locale.ROOT));
        if (!said.matches()) {
            throw bad(name, value, hint);
        }
        long number = Long.parseLong(said.group(1));
        String unit = said.group(2) == null ? "ms" : said.group(2);
        // Microseconds are the only unit below a millisecond.
        long factor = UNIT_MILLIS.getOrDefault(unit, 1L);
        long divisor = unit.equals("us") ? MICROS_PER_MILLI : 1;
        if (number / divisor > MILLIS_MAX / factor) {
            throw bad(name, value, "the maximum is " + MILLIS_MAX + " ms");
        }
        return Long.toString(number / divisor * factor);
    }

    private static String encoding(String name, String value) throws SqlException {
        if (!ENCODINGS.contains(encodingName(value)) && !isOtherEncoding(value)) {
            throw bad(name, value, "only UTF8 is supported");
        }
        return "UTF8";
    }

    static boolean isOtherEncoding(@Nullable String value) {
        return value != null && OTHER_ENCODING.matcher(encodingName(value)).matches();
    }

    private static String encodingName(String value) {
        return value.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static String zone(String name, String value) throws SqlException {
        // In PostgreSQL GMT-2 is two hours east, and its JDBC driver names a JVM's zone that way.
        if (value.trim().matches("(?i)(utc|gmt)[+-][0-9:]+")
                && Zones.find(value.trim()) instanceof ZoneOffset offset) {
            int seconds = offset.getTotalSeconds();
            String named = String.format(Locale.ROOT, "Etc/GMT%+d", -seconds / 3_600);
            return seconds % 3_600 == 0 && ZoneId.getAvailableZoneIds().contains(named)
                    ? named
                    : offset.getId();
        }
        try {
            return ZoneId.of(value.trim()).getId();
        } catch (DateTimeException e) {
            for (String known : ZoneId.getAvailableZoneIds()) {
                if (known.equalsIgnoreCase(value.trim())) {
                    return known;
                }
            }
            throw bad(
                    name,
                    value,
                    "write a name such as UTC or Europe/Berlin, or +02:00" + Zones.IF_NEW);
        }
    }

    private static SqlException bad(String name, String value, String hint) {
        return new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "invalid value for parameter \"" + name + "\": \"" + shortened(value) + '"',
                "",
                hint,
                0);
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "…";
    }
}
