package io.nextval.sql;

import org.jspecify.annotations.Nullable;

/**
 * The options of CREATE or ALTER SEQUENCE that set its {@link Numbering}; null is "not specified".
 *
 * @param series WITH SERIES or WITHOUT SERIES
 * @param per PER YEAR, PER MONTH, PER DAY or NO PERIOD
 * @param startMonth STARTING MONTH of PER YEAR; otherwise 1
 * @param zone TIME ZONE; empty for NO TIME ZONE
 * @param format FORMAT; empty for NO FORMAT
 */
public record NumberingOptions(
        @Nullable Boolean series,
        Numbering.@Nullable Per per,
        int startMonth,
        @Nullable String zone,
        @Nullable String format) {
    public static final NumberingOptions NONE = new NumberingOptions(null, null, 1, null, null);

    /** The options that give a new sequence this numbering. */
    public static NumberingOptions of(Numbering numbering) {
        return new NumberingOptions(
                numbering.series() ? Boolean.TRUE : null,
                numbering.per() == Numbering.Per.NONE ? null : numbering.per(),
                numbering.startMonth(),
                numbering.zone().isEmpty() ? null : numbering.zone(),
                numbering.format().isEmpty() ? null : numbering.format());
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** The numbering after these options have changed it. */
    public Numbering applyTo(Numbering now) {
        return isNone()
                ? now
                : new Numbering(
                        series == null ? now.series() : series,
                        per == null ? now.per() : per,
                        per == null ? now.startMonth() : startMonth,
                        zone == null ? now.zone() : zone,
                        format == null ? now.format() : format);
    }

    /** The options as SQL, each after a space. */
    public String toSql() {
        StringBuilder text = new StringBuilder();
        if (series != null) {
            text.append(series ? " WITH SERIES" : " WITHOUT SERIES");
        }
        if (per != null) {
            text.append(per == Numbering.Per.NONE ? " NO PERIOD" : " PER " + per);
            text.append(startMonth == 1 ? "" : " STARTING MONTH " + startMonth);
        }
        if (zone != null) {
            text.append(
                    zone.isEmpty() ? " NO TIME ZONE" : " TIME ZONE " + ExpressionText.string(zone));
        }
        if (format != null) {
            text.append(
                    format.isEmpty() ? " NO FORMAT" : " FORMAT " + ExpressionText.string(format));
        }
        return text.toString();
    }
}
