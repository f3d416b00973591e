package io.nextval.server.cli.backup.position;

import io.nextval.server.command.value.CommandLimits;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Carries the rate of a sequence through a restore. The new cluster has counted no draws yet, so
 * the restore notes the dump's rate at the start of the sequence's comment. The note counts for a
 * day, after which the cluster's own counts are complete. A dump leaves it out of the comment.
 * Pure.
 *
 * @param text the rest of the comment; null if there is none
 */
public record RateNote(Rate rate, Instant restored, @Nullable String text) {
    public static final String START = "[rate before the restore of ";

    private static final Pattern NOTE =
            Pattern.compile(
                    "(?s)"
                            + Pattern.quote(START)
                            + "(\\S+): (\\d{1,18}) an hour, (\\d{1,18}) a day](?: (.*))?");
    private static final Duration VALID = Duration.ofDays(1);

    /** A rate needs no note unless it raises the margin of a dump of this age. */
    private static final Duration OLD_DUMP = Duration.ofDays(30);

    /** Reads a comment. One without a note has no rate. */
    public static RateNote of(@Nullable String comment) {
        RateNote none = new RateNote(Rate.NONE, Instant.EPOCH, comment);
        Matcher note = NOTE.matcher(comment == null ? "" : comment);
        try {
            return note.matches()
                    ? new RateNote(
                            new Rate(Long.parseLong(note.group(2)), Long.parseLong(note.group(3))),
                            Instant.parse(note.group(1)),
                            note.group(4))
                    : none;
        } catch (DateTimeParseException e) {
            return none;
        }
    }

    /** Returns the comment of a restored sequence, with a note if its rate matters and fits. */
    public static @Nullable String comment(
            MarginRule.Known known, @Nullable String dumped, Instant now) {
        String text = of(dumped).text();
        Rate rate = known.rate();
        String noted =
                START
                        + now.truncatedTo(ChronoUnit.SECONDS)
                        + ": "
                        + rate.lastHour()
                        + " an hour, "
                        + rate.lastDay()
                        + " a day]"
                        + (text == null ? "" : " " + text);
        return laterMargin(known, rate) > laterMargin(known, Rate.NONE)
                        && noted.getBytes(StandardCharsets.UTF_8).length
                                <= CommandLimits.COMMENT_BYTES_MAX
                ? noted
                : text;
    }

    private static long laterMargin(MarginRule.Known known, Rate rate) {
        return MarginRule.byDefault(
                        new MarginRule.Known(
                                known.definition(),
                                known.position(),
                                known.called(),
                                known.hasKeys(),
                                rate,
                                OLD_DUMP,
                                0))
                .values();
    }

    /** Returns the rate that the cluster has counted, or the noted one while that is higher. */
    public Rate or(Rate counted, Instant now) {
        return now.isAfter(restored.plus(VALID))
                ? counted
                : new Rate(
                        Math.max(counted.lastHour(), rate.lastHour()),
                        Math.max(counted.lastDay(), rate.lastDay()));
    }
}
