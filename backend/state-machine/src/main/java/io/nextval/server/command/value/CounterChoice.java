package io.nextval.server.command.value;

import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * The series and the date that select a counter of a sequence.
 *
 * @param series empty if the caller gave none
 * @param day see {@link Days}
 * @param zone the time zone in which the leader took today's date; empty if the caller gave the
 *     date, or there is none
 */
public record CounterChoice(String series, int day, String zone) {
    public static final CounterChoice NONE = new CounterChoice("", Days.NONE, "");

    public CounterChoice {
        String problem = series.isEmpty() ? null : Numbering.problemOfSeries(series);
        if (problem != null) {
            throw new CommandFormatException(problem);
        } else if (!Days.isValid(day) || (day == Days.NONE && !zone.isEmpty())) {
            throw new CommandFormatException("the year of a date must be between 1000 and 9998");
        }
        Texts.check("time zone", zone, Numbering.ZONE_BYTES_MAX);
    }

    /** A choice without a time zone, as the caller gave it. */
    public CounterChoice(String series, int day) {
        this(series, day, "");
    }

    /** Whether the caller gave the date. */
    public boolean hasOwnDate() {
        return day != Days.NONE && zone.isEmpty();
    }

    public void write(ByteWriter out) {
        out.writeText(series);
        out.writeUnsigned(day);
        out.writeText(zone);
    }

    public static CounterChoice read(ByteReader in) {
        return new CounterChoice(
                in.readText(Numbering.SERIES_BYTES_MAX, "series"),
                (int) in.readUpTo(Days.MAX, "date"),
                in.readText(Numbering.ZONE_BYTES_MAX, "time zone"));
    }
}
