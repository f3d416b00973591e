package io.nextval.sql.reading;

import io.nextval.rules.FormatViolation;
import io.nextval.rules.Per;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.CodeFormat;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Reads the options of a sequence that set its series, periods and format. */
final class NumberingReader {

    private static final int MONTHS = 12;
    private static final String ZONE_NAME = "[\\w/+-]{1," + Numbering.ZONE_BYTES_MAX + "}";

    private final Tokens tokens;
    private @Nullable Boolean series;
    private @Nullable Per per;
    private int startMonth = 1;
    private @Nullable String zone;
    private @Nullable String format;
    private int startDay = 1;
    private final NavigableMap<Integer, Numbering.Change> changes = new TreeMap<>();
    private @Nullable Secret secret;
    private @Nullable Boolean datesInOrder;

    NumberingReader(Tokens tokens) {
        this.tokens = tokens;
    }

    NumberingOptions options() {
        return new NumberingOptions(
                series,
                per,
                startMonth,
                startDay,
                zone,
                format,
                List.copyOf(changes.values()),
                Objects.requireNonNullElse(secret, Secret.NONE),
                Secret.NONE,
                datesInOrder);
    }

    /** Reads one option if it is next. */
    boolean accept() throws SqlException {
        int position = tokens.position();
        boolean with = tokens.accept("WITH", "SERIES");
        if (with || tokens.accept("WITHOUT", "SERIES")) {
            series = once(series, with, position);
        } else if (tokens.isNext("WITH", "DATES") || tokens.isNext("WITHOUT", "DATES")) {
            datesInOrder =
                    once(datesInOrder, tokens.expect("WITH", "WITHOUT").equals("WITH"), position);
            tokens.expect("DATES");
            tokens.expect("IN");
            tokens.expect("ORDER");
        } else if (tokens.accept("SECRET")) {
            secret = once(secret, secret(), position);
        } else if (tokens.accept("PER")) {
            per = once(per, period(), position);
        } else if (tokens.accept("NO", "PERIOD")) {
            per = once(per, Per.NONE, position);
        } else if (tokens.accept("TIME", "ZONE") || tokens.accept("TIMEZONE")) {
            zone = once(zone, zone(), position);
        } else if (tokens.accept("NO", "TIME", "ZONE")) {
            zone = once(zone, "", position);
        } else if (tokens.accept("FORMAT")) {
            addFormat(position);
        } else if (tokens.accept("NO", "FORMAT")) {
            format = once(format, "", position);
        } else if (tokens.isNext("START", "MONTH")) {
            throw tokens.unexpected("write PER YEAR STARTING MONTH");
        } else if (tokens.accept("TIME")) {
            throw tokens.unexpected("expected ZONE", "ZONE");
        } else if (tokens.isNext("STARTING")) {
            throw invalid("STARTING MONTH must directly follow PER YEAR", "", position);
        } else {
            return false;
        }
        return true;
    }

    private static <T> T once(@Nullable T before, T value, int position) throws SqlException {
        if (before != null) {
            throw OptionsReader.repeated(position);
        }
        return value;
    }

    private Per period() throws SqlException {
        Per period = Per.valueOf(tokens.expect("YEAR", "MONTH", "WEEK", "DAY"));
        if (period == Per.YEAR && tokens.accept("STARTING")) {
            tokens.expect("MONTH");
            int position = tokens.position();
            long month = tokens.bigint();
            if (month < 1 || month > MONTHS) {
                throw invalid(
                        "STARTING MONTH (" + month + ") must be between 1 and 12", "", position);
            }
            startMonth = (int) month;
            if (tokens.accept("DAY")) {
                startDay = startDay();
            }
        }
        return period;
    }

    /** Every year must have the day. */
    private int startDay() throws SqlException {
        int position = tokens.position();
        long day = tokens.bigint();
        int last = Days.inEveryYear(startMonth);
        if (day < 1 || day > last) {
            throw invalid(
                    "DAY ("
                            + day
                            + ") of STARTING MONTH "
                            + startMonth
                            + " must be between 1 and "
                            + last,
                    "",
                    position);
        }
        return (int) day;
    }

    private Secret secret() throws SqlException {
        int position = tokens.position();
        String hex = Identifier.fold(tokens.string());
        if (!Secret.isValid(hex)) {
            throw invalid(
                    "SECRET must have 32, 48 or 64 hexadecimal digits",
                    "generate one with openssl rand -hex 32, or omit SECRET so that the server does",
                    position);
        }
        return new Secret(hex);
    }

    private void addFormat(int position) throws SqlException {
        String text = format();
        if (!tokens.accept("FROM")) {
            format = once(format, text, position);
            return;
        }
        var unused = tokens.accept("DATE");
        int at = tokens.position();
        int from = Days.parse(tokens.string(), "FROM", at);
        changes.put(from, once(changes.get(from), new Numbering.Change(from, text), position));
        if (changes.size() > Numbering.CHANGES_MAX) {
            throw invalid(
                    "a sequence can change its FORMAT at most " + Numbering.CHANGES_MAX + " times",
                    "",
                    position);
        }
    }

    /** Offsets and abbreviations are refused: PostgreSQL and Java read them differently. */
    private String zone() throws SqlException {
        int position = tokens.position();
        String name = tokens.string();
        for (String known : ZoneId.getAvailableZoneIds()) {
            if (known.equalsIgnoreCase(name)) {
                return known;
            }
        }
        if (tokens.isStored() && name.matches(ZONE_NAME)) {
            return name;
        }
        throw invalid(
                "TIME ZONE \""
                        + Errors.shorten(name)
                        + "\" is not the name of a time zone known to this Java runtime",
                "use a name of the IANA database, such as 'UTC' or 'Asia/Kolkata'; if the name is correct, update Java to get newer time zone data",
                position);
    }

    private String format() throws SqlException {
        int position = tokens.position();
        String text = tokens.string();
        if (text.isEmpty() || text.getBytes(StandardCharsets.UTF_8).length > CodeFormat.BYTES_MAX) {
            throw invalid("FORMAT must have 1 to " + CodeFormat.BYTES_MAX + " bytes", "", position);
        }
        try {
            CodeFormat unused = CodeFormat.of(text);
        } catch (FormatViolation e) {
            throw invalid(String.valueOf(e.getMessage()), "", position);
        }
        return text;
    }

    private static SqlException invalid(String message, String hint, int position) {
        return Errors.error(SqlState.INVALID_PARAMETER_VALUE, message, hint, position);
    }
}
