package io.nextval.sql.model;

import io.nextval.rules.Per;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The options of CREATE or ALTER SEQUENCE that set its {@link Numbering}; null is "not specified".
 *
 * @param series WITH SERIES or WITHOUT SERIES
 * @param per PER YEAR, PER MONTH, PER WEEK, PER DAY or NO PERIOD
 * @param startMonth STARTING MONTH of PER YEAR; otherwise 1
 * @param startDay its DAY; otherwise 1
 * @param zone TIME ZONE; empty for NO TIME ZONE
 * @param format FORMAT without FROM, which replaces all formats; empty for NO FORMAT
 * @param changes each FORMAT with FROM, ascending. They replace the formats from their first date
 *     on
 * @param secret SECRET
 * @param spareSecret one that the server has generated, for a sequence that needs one and has none
 * @param datesInOrder WITH DATES IN ORDER or WITHOUT DATES IN ORDER
 */
public record NumberingOptions(
        @Nullable Boolean series,
        @Nullable Per per,
        int startMonth,
        int startDay,
        @Nullable String zone,
        @Nullable String format,
        List<Numbering.Change> changes,
        Secret secret,
        Secret spareSecret,
        @Nullable Boolean datesInOrder) {
    public static final NumberingOptions NONE = new NumberingOptions(null, null, 1, null, null);

    // Not compact: javac 17 would drop the annotation of per from the class file.
    public NumberingOptions(
            @Nullable Boolean series,
            @Nullable Per per,
            int startMonth,
            int startDay,
            @Nullable String zone,
            @Nullable String format,
            List<Numbering.Change> changes,
            Secret secret,
            Secret spareSecret,
            @Nullable Boolean datesInOrder) {
        this.series = series;
        this.per = per;
        this.startMonth = startMonth;
        this.startDay = startDay;
        this.zone = zone;
        this.format = format;
        this.changes = List.copyOf(changes);
        this.secret = secret;
        this.spareSecret = spareSecret;
        this.datesInOrder = datesInOrder;
    }

    /** Only the options of release 0.2.0. */
    public NumberingOptions(
            @Nullable Boolean series,
            @Nullable Per per,
            int startMonth,
            @Nullable String zone,
            @Nullable String format) {
        this(series, per, startMonth, 1, zone, format, List.of(), Secret.NONE, Secret.NONE, null);
    }

    /** The options that give a new sequence this numbering. */
    public static NumberingOptions of(Numbering numbering) {
        return new NumberingOptions(
                numbering.series() ? Boolean.TRUE : null,
                numbering.per() == Per.NONE ? null : numbering.per(),
                numbering.startMonth(),
                numbering.startDay(),
                numbering.zone().isEmpty() ? null : numbering.zone(),
                numbering.format().isEmpty() ? null : numbering.format(),
                numbering.changes(),
                numbering.secret(),
                Secret.NONE,
                numbering.datesInOrder() ? Boolean.TRUE : null);
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** The same options with another SECRET, and another spare one. */
    public NumberingOptions withSecrets(Secret given, Secret spare) {
        return new NumberingOptions(
                series,
                per,
                startMonth,
                startDay,
                zone,
                format,
                changes,
                given,
                spare,
                datesInOrder);
    }

    /** Whether one of these formats has the field {X}. */
    public boolean scrambles() {
        return ownFormats().scrambles();
    }

    /** Whether it has a clause that the log format of release 0.2.0 has no place for. */
    public boolean hasLaterClause() {
        return startDay != 1
                || !changes.isEmpty()
                || !secret.isNone()
                || !spareSecret.isNone()
                || datesInOrder != null;
    }

    /** Whether release 0.2.0 could not parse these options. */
    public boolean isLater() {
        return hasLaterClause() || per == Per.WEEK || ownFormats().hasLaterField();
    }

    private Numbering ownFormats() {
        return new Numbering(
                false,
                Per.NONE,
                1,
                1,
                "",
                format == null || format.isEmpty() ? "{N}" : format,
                changes,
                Secret.NONE,
                false);
    }

    /** The numbering after these options have changed it. */
    public Numbering applyTo(Numbering now) {
        if (isNone()) {
            return now;
        }
        String first = format == null ? now.format() : format;
        Numbering next =
                new Numbering(
                        series == null ? now.series() : series,
                        per == null ? now.per() : per,
                        per == null ? now.startMonth() : startMonth,
                        per == null ? now.startDay() : startDay,
                        zone == null ? now.zone() : zone,
                        first,
                        merged(first, format == null ? now.changes() : List.of()),
                        secret,
                        datesInOrder == null ? now.datesInOrder() : datesInOrder);
        return next.lacksSecret()
                ? next.withSecret(now.secret().isNone() ? spareSecret : now.secret())
                : next;
    }

    /** A change to the format that is already in effect only cancels the later ones. */
    private List<Numbering.Change> merged(String first, List<Numbering.Change> earlier) {
        int from = changes.isEmpty() ? Integer.MAX_VALUE : changes.get(0).from();
        List<Numbering.Change> merged = new ArrayList<>();
        String current = first;
        for (Numbering.Change change :
                Stream.concat(earlier.stream().filter(each -> each.from() < from), changes.stream())
                        .toList()) {
            if (!change.format().equals(current)) {
                merged.add(change);
                current = change.format();
            }
        }
        return merged;
    }

    /** The options as SQL, each after a space. It shows the secret. */
    public String toSql() {
        StringBuilder text = new StringBuilder();
        if (series != null) {
            text.append(series ? " WITH SERIES" : " WITHOUT SERIES");
        }
        if (per != null) {
            text.append(per == Per.NONE ? " NO PERIOD" : " PER " + per);
            text.append(startMonth == 1 && startDay == 1 ? "" : " STARTING MONTH " + startMonth);
            text.append(startDay == 1 ? "" : " DAY " + startDay);
        }
        if (zone != null) {
            text.append(zone.isEmpty() ? " NO TIME ZONE" : " TIME ZONE " + SqlQuotes.literal(zone));
        }
        if (format != null) {
            text.append(format.isEmpty() ? " NO FORMAT" : " FORMAT " + SqlQuotes.literal(format));
        }
        changes.forEach(change -> text.append(' ').append(change.toSql()));
        if (datesInOrder != null) {
            text.append(datesInOrder ? " WITH DATES IN ORDER" : " WITHOUT DATES IN ORDER");
        }
        return text + (secret.isNone() ? "" : " SECRET '" + secret.hex() + "'");
    }
}
