package io.nextval.server.endpoint.http.api;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.rules.Per;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The options WITH SERIES, PER, TIME ZONE and FORMAT as request parameters and JSON fields.
 * Stateless.
 */
final class NumberingFields {
    static final String WITH_SERIES = "with_series";
    static final String PER = "per";
    static final String STARTING_MONTH = "starting_month";
    static final String TIME_ZONE = "time_zone";
    static final String FORMAT = "format";
    static final String STARTING_DAY = "starting_day";
    static final String DATES_IN_ORDER = "dates_in_order";

    /** The parameters, fields and columns of {@code nextval.sequences} all have these names. */
    static final List<String> NAMES =
            List.of(
                    WITH_SERIES,
                    PER,
                    STARTING_MONTH,
                    TIME_ZONE,
                    FORMAT,
                    STARTING_DAY,
                    DATES_IN_ORDER);

    private NumberingFields() {}

    static NumberingOptions options(Parameters parameters) throws SQLException {
        Per per = per(parameters.text(PER));
        Long month = parameters.number(STARTING_MONTH);
        if (month != null && per != Per.YEAR) {
            throw Parameters.invalid("starting_month requires per=year");
        } else if (month != null && (month < 1 || month > 12)) {
            throw Parameters.invalid("starting_month must be between 1 and 12, not " + month);
        }
        int startMonth = month == null ? 1 : month.intValue();
        Long day = parameters.number(STARTING_DAY);
        int lastDay = Month.of(startMonth).minLength();
        if (day != null && per != Per.YEAR) {
            throw Parameters.invalid("starting_day requires per=year");
        } else if (day != null && (day < 1 || day > lastDay)) {
            throw Parameters.invalid(
                    "starting_day must be between 1 and " + lastDay + ", not " + day);
        }
        return new NumberingOptions(
                parameters.flag(WITH_SERIES),
                per,
                startMonth,
                day == null ? 1 : day.intValue(),
                parameters.nonEmptyText(TIME_ZONE),
                parameters.nonEmptyText(FORMAT),
                List.of(),
                Secret.NONE,
                Secret.NONE,
                parameters.flag(DATES_IN_ORDER));
    }

    private static @Nullable Per per(@Nullable String text) throws SQLException {
        if (text == null) {
            return null;
        }
        return switch (text) {
            case "year" -> Per.YEAR;
            case "month" -> Per.MONTH;
            case "week" -> Per.WEEK;
            case "day" -> Per.DAY;
            default ->
                    throw Parameters.invalid(
                            "per must be year, month, week or day, not \"" + text + '"');
        };
    }

    static String text(Per per) {
        return per.name().toLowerCase(Locale.ROOT);
    }

    /** Reads the current row of {@code nextval.sequences}, without its later formats. */
    static Numbering read(ResultSet row) throws SQLException {
        return new Numbering(
                row.getBoolean(WITH_SERIES),
                Objects.requireNonNullElse(per(row.getString(PER)), Per.NONE),
                Math.max(1, row.getInt(STARTING_MONTH)),
                Math.max(1, row.getInt(STARTING_DAY)),
                Objects.requireNonNullElse(row.getString(TIME_ZONE), ""),
                Objects.requireNonNullElse(row.getString(FORMAT), ""),
                List.of(),
                Secret.NONE,
                row.getBoolean(DATES_IN_ORDER));
    }

    /** Writes the options that are set, so a plain sequence has none of these fields. */
    static void write(JsonGenerator json, Numbering numbering) throws IOException {
        if (numbering.series()) {
            json.writeBooleanField(WITH_SERIES, true);
        }
        if (numbering.per() != Per.NONE) {
            json.writeStringField(PER, text(numbering.per()));
        }
        if (numbering.per() == Per.YEAR) {
            json.writeNumberField(STARTING_MONTH, numbering.startMonth());
        }
        if (numbering.startDay() != 1) {
            json.writeNumberField(STARTING_DAY, numbering.startDay());
        }
        if (numbering.datesInOrder()) {
            json.writeBooleanField(DATES_IN_ORDER, true);
        }
        if (!numbering.zone().isEmpty()) {
            json.writeStringField(TIME_ZONE, numbering.zone());
        }
        if (!numbering.format().isEmpty()) {
            json.writeStringField(FORMAT, numbering.format());
        }
    }
}
