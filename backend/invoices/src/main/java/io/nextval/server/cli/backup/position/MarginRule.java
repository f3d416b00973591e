package io.nextval.server.cli.backup.position;

import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides how many values a sequence skips, to cover those that it issued after its last known
 * position. Every command that loads a dump or a stopped node follows it. Pure.
 *
 * <p>Stored ids only raise that position, because nothing shows that they are complete, and a gap
 * in ids is harmless. Documents replace the margin, because people would notice a gap in their
 * numbers. Without documents or a choice, the result for such numbers is only a suggestion, see
 * {@link MissingMargins}.
 *
 * @param chosen the user's margin for all sequences; null for the default
 * @param chosenFor the user's margins for single sequences, and for {@link #NUMBERS}
 * @param lostRows whether the application's database has lost rows, so that its documents are only
 *     lower bounds
 */
public record MarginRule(
        @Nullable Long chosen, Map<QualifiedName, Long> chosenFor, boolean lostRows) {
    /** What a restore or recovery adds if it has set NEW COUNTERS SKIP. */
    public static final String NEW_COUNTERS =
            "Set the counters that are in use, and then run ALTER SEQUENCE name NEW COUNTERS SKIP 0. A series or period that was first used after %s is unknown here, and would start again at its first number. To prevent that, every new counter skips the margin until you run that statement, also the counters of future periods. The column new_counters_skip of nextval.sequences shows the sequences: see docs/reference/disasters.md#the-margin-of-counters.";

    public static final MarginRule DEFAULT = new MarginRule(null, Map.of(), false);
    public static final long VALUES_MIN = 1_000;

    /** Stands for every sequence that has no documents, is not one of ids, and is not named. */
    public static final QualifiedName NUMBERS = new QualifiedName(null, "*");

    /** It covers the reserves of 100 JVMs. */
    public static final long DISTANCE = 10_000_000;

    private static final int SHARES_OF_RANGE = 100;

    /** Allows for a load that has grown since the position was recorded. */
    private static final int FACTOR = 10;

    /** No cluster numbers as many rows in a second. */
    private static final long EVENTS_PER_SECOND_MAX = 1_000_000;

    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);

    /**
     * What the source knows of a sequence.
     *
     * @param position without any margin; unused with counters
     * @param called whether the position has been drawn
     * @param age of the position; negative if a clock was wrong
     * @param least the margin that the operator gave the dump
     */
    public record Known(
            SequenceDefinition definition,
            long position,
            boolean called,
            boolean hasKeys,
            Rate rate,
            Duration age,
            long least) {

        /** People read the numbers of any other sequence, and would notice a large gap. */
        public boolean isOfIds() {
            return !definition.accounts() && !hasKeys && definition.numbering().isNone();
        }

        private Known withoutLeast() {
            return new Known(definition, position, called, hasKeys, rate, age, 0);
        }

        /** How many values it can still issue, at most 64 bits; with counters, a new one. */
        public long valuesLeft() {
            if (definition.cycle()) {
                return Long.MAX_VALUE;
            }
            boolean counters = definition.numbering().hasCounters();
            long last = definition.increment() > 0 ? definition.maxValue() : definition.minValue();
            return BigInteger.valueOf(last)
                    .subtract(BigInteger.valueOf(counters ? definition.start() : position))
                    .divide(BigInteger.valueOf(definition.increment()))
                    .add(called && !counters ? BigInteger.ZERO : BigInteger.ONE)
                    .max(BigInteger.ZERO)
                    .min(BigInteger.valueOf(Long.MAX_VALUE))
                    .longValue();
        }
    }

    /** The rule under which every sequence skips this many values. */
    public static MarginRule exactly(long values) {
        return new MarginRule(values, Map.of(), false);
    }

    /**
     * Returns the margin of a sequence without documents.
     *
     * @param room how many values still fit into the columns that store it; null if none is known
     * @throws StartupException if the margin depends on an age that is negative
     */
    public Margin of(QualifiedName name, Known known, @Nullable Long room) {
        Long given = given(name, known);
        if (given != null) {
            return chosen(given, known, room != null || !known.rate().equals(Rate.NONE));
        }
        requireKnownAge(known.age());
        Margin margin = byDefault(known);
        return room == null || margin.values() <= room / 2
                ? margin
                : new Margin(
                        room / 2, Margin.Basis.COLUMN, "half of what its column has left", true);
    }

    /**
     * Returns the margin of a sequence without documents or stored ids, in an exact copy. It is 0,
     * unless the user chooses another or reports lost rows.
     */
    public Margin ofExactDump(QualifiedName name, Known known) {
        return lostRows || given(name, known) != null
                ? of(name, known, null)
                : new Margin(0, Margin.Basis.CHOICE, byDefault(known).calculation(), true);
    }

    /** Returns the margin of a sequence whose documents are given. */
    public Margin afterDocuments(QualifiedName name, Known known) {
        Long given = lostRows ? given(name, known) : chosenFor.get(name);
        if (given != null) {
            return chosen(given, known, lostRows);
        } else if (!lostRows) {
            return Margin.NONE;
        }
        requireKnownAge(known.age());
        return byDefault(known.withoutLeast());
    }

    /**
     * Returns the margin of an event log. Its newest events may have been deleted, and its recorded
     * rate shows no later burst, so it skips more than any cluster can have issued since.
     *
     * @param room how many values still fit into the columns that store its numbers
     * @throws StartupException if the default does not fit easily, or the age is negative
     */
    public Margin afterEvents(QualifiedName name, Known known, long room) {
        long values = DISTANCE + EVENTS_PER_SECOND_MAX * Math.max(0, known.age().toSeconds());
        String calculation =
                String.format(
                        Locale.ROOT,
                        "%,d: ten million, and a million for each second since the last known position",
                        values);
        Long given = chosenFor.get(name);
        if (given != null) {
            return new Margin(given, Margin.Basis.CHOICE, calculation, given < values);
        }
        requireKnownAge(known.age());
        long left = Math.min(room, known.valuesLeft());
        if (values > left / SHARES_OF_RANGE) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    String.format(
                            Locale.ROOT,
                            "nothing was written: the event log %s must skip %,d values, because its newest events may have been deleted, but its number columns or its range have only %,d left. Change the columns to bigint, or add --margin %1$s=N with more than the log may have issued",
                            name.toSql(),
                            values,
                            left));
        }
        return new Margin(values, Margin.Basis.ELAPSED_TIME, calculation, false);
    }

    private static Margin chosen(long values, Known known, boolean mayHaveIssuedMore) {
        Margin estimate = byRate(known);
        return new Margin(
                values,
                Margin.Basis.CHOICE,
                estimate.calculation(),
                mayHaveIssuedMore && values < estimate.values());
    }

    /** The margin of the counters for which the documents of a sequence are no evidence. */
    public long withoutEvidence(QualifiedName name, Known known) {
        Long given = given(name, known);
        return given != null ? given : byDefault(known.withoutLeast()).values();
    }

    private @Nullable Long given(QualifiedName name, Known known) {
        Long ofKind = known.isOfIds() ? chosen : chosenFor.getOrDefault(NUMBERS, chosen);
        return chosenFor.getOrDefault(name, ofKind);
    }

    /** The margin of a sequence without documents, if the user has chosen none. */
    public static Margin byDefault(Known known) {
        SequenceDefinition definition = known.definition();
        Margin estimate = byRate(known);
        long distance =
                known.isOfIds() ? Math.min(fullDistance(definition), shareOfRange(known)) : 0;
        if (distance <= estimate.values()) {
            return estimate;
        }
        return new Margin(
                distance,
                Margin.Basis.DISTANCE,
                "a distance of ten million, or a hundredth of the remaining range",
                isNarrow(definition, distance));
    }

    private static Margin byRate(Known known) {
        Estimate estimate = estimate(known.rate(), known.age(), known.least());
        return new Margin(
                estimate.values(),
                Margin.Basis.RATE,
                estimate.calculation(),
                isNarrow(known.definition(), estimate.values()));
    }

    /** How many values a sequence may have issued at its rate, and how that was derived. */
    public record Estimate(long values, String calculation) {}

    /** Returns the part of the default that follows from the rate; see {@link Known}. */
    public static Estimate estimate(Rate rate, Duration age, long leastOfDump) {
        double perHour = Math.max((double) rate.lastHour(), rate.lastDay() / 24.0);
        double hours = Math.max(0, age.toSeconds()) / 3_600.0;
        long projected = (long) Math.ceil(FACTOR * perHour * hours);
        long least = Math.max(VALUES_MIN, leastOfDump);
        long values = Math.max(least, Math.max(rate.lastHour(), projected));
        return new Estimate(
                values,
                String.format(
                        Locale.ROOT,
                        "the greatest of %,d; %,d in the last known hour; and %d * %,.1f per hour * %,.2f hours = %,d",
                        least,
                        rate.lastHour(),
                        FACTOR,
                        perHour,
                        hours,
                        projected));
    }

    private static boolean isNarrow(SequenceDefinition definition, long values) {
        return !definition.cycle() && values < fullDistance(definition);
    }

    /** A margin counts whole increments, so that a sequence keeps its residue. */
    static long fullDistance(SequenceDefinition definition) {
        return Math.abs((DISTANCE - 1) / definition.increment()) + 1;
    }

    /** A sequence with CYCLE always has its whole range ahead. */
    private static long shareOfRange(Known known) {
        SequenceDefinition definition = known.definition();
        boolean ascends = definition.increment() > 0;
        long first = ascends ? definition.minValue() : definition.maxValue();
        long last = ascends ? definition.maxValue() : definition.minValue();
        return BigInteger.valueOf(last)
                .subtract(BigInteger.valueOf(definition.cycle() ? first : known.position()))
                .divide(BigInteger.valueOf(definition.increment()))
                .divide(BigInteger.valueOf(SHARES_OF_RANGE))
                .longValueExact();
    }

    /** Refuses a position that is dated in the future, because it may be of any age. */
    public static void requireKnownAge(Duration age) {
        if (age.negated().compareTo(CLOCK_SKEW_MAX) > 0) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    String.format(
                            Locale.ROOT,
                            "nothing was written: the dump or log is dated %,d h %d min in the future, so its age and the margin are unknown. Correct this machine's clock if it is wrong. Otherwise look for a newer backup with an earlier date, or set --margin to more than any sequence has issued since",
                            age.negated().toHours(),
                            age.negated().toMinutesPart()));
        }
    }

    /**
     * Refuses a margin for a sequence that does not exist.
     *
     * @param place where the sequences come from, such as "the dump"
     */
    public void requireKnown(Predicate<QualifiedName> exists, String place) {
        for (QualifiedName name : chosenFor.keySet()) {
            if (!name.equals(NUMBERS) && !exists.test(name)) {
                throw StartupException.usage(
                        "bad value for --margin: "
                                + place
                                + " has no sequence "
                                + name.toSql()
                                + "; correct the name");
            }
        }
    }

    /** Completes the reason that the accounts record for a margin. */
    public String reason(String margin) {
        return lostRows ? margin + "; the database has lost rows" : margin;
    }
}
