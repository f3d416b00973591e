package io.nextval.server.auditreport;

import io.nextval.rules.Per;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;

/** Names periods as people write them. Stateless. */
public final class Periods {

    private static final DateTimeFormatter MONTH =
            DateTimeFormatter.ofPattern("MMMM uuuu", Locale.ENGLISH);

    private Periods() {}

    /** As in 2026, 2026/27, March 2026, 2026-W09 or 2026-03-02; empty for {@link Days#NONE}. */
    public static String name(Numbering numbering, int start) {
        LocalDate date = Days.date(start);
        return switch (start == Days.NONE ? Per.NONE : numbering.per()) {
            case NONE -> "";
            case YEAR ->
                    date.getYear()
                            + (numbering.isFiscal()
                                    ? String.format(
                                            Locale.ROOT, "/%02d", (date.getYear() + 1) % 100)
                                    : "");
            case MONTH -> MONTH.format(date);
            case WEEK ->
                    String.format(
                            Locale.ROOT,
                            "%d-W%02d",
                            date.get(IsoFields.WEEK_BASED_YEAR),
                            date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
            case DAY -> date.toString();
        };
    }
}
