package io.nextval.server.state.model;

import io.nextval.rules.Per;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.SequenceOptions.Bound;

import java.time.LocalDate;
import java.util.List;
import java.util.SplittableRandom;

/** Random definitions, options and numbers, many of them unusual. */
final class Choices {

    static final int FIRST_DAY = Days.of(LocalDate.of(2024, 12, 30));

    private static final long[] INCREMENTS = {1, 1, 1, 2, 3, 7, 10, 10, 1L << 61, Long.MAX_VALUE};
    private static final String[] SERIES = {"x", "x", "y", "O'Neil ü"};
    private static final int[] DAYS = {0, 1, 2, 2, 3, 95, 370};
    private static final List<Numbering> NUMBERINGS =
            List.of(
                    Numbering.NONE,
                    Numbering.NONE,
                    Numbering.NONE,
                    new Numbering(false, Per.NONE, 1, "", "A{N:3}"),
                    new Numbering(true, Per.NONE, 1, "", ""),
                    new Numbering(true, Per.NONE, 1, "", "{series}-{N}"),
                    new Numbering(false, Per.YEAR, 1, "UTC", "{YYYY}-{MM}/{N:4}"),
                    new Numbering(true, Per.YEAR, 4, "", "{series}/{YY}-{EE}/{N}{luhn}"),
                    new Numbering(true, Per.MONTH, 1, "", ""),
                    new Numbering(false, Per.DAY, 1, "", ""),
                    new Numbering(false, Per.NONE, 1, "", "{YYYY}{MM}{DD}-{N}"));

    private static final Secret SECRET = new Secret("5a".repeat(16));

    /** The numberings that release 0.2.0 lacks. */
    private static final List<Numbering> LATER_NUMBERINGS =
            List.of(
                    new Numbering(false, Per.NONE, 1, "", "T{X:6}{gs1}").withSecret(SECRET),
                    new Numbering(true, Per.WEEK, 1, "", "{series}{IY}{IW}{X:4:base32}")
                            .withSecret(SECRET),
                    new Numbering(
                            true,
                            Per.YEAR,
                            4,
                            6,
                            "",
                            "{CY}{MM}{DD}/{N}",
                            List.of(),
                            Secret.NONE,
                            true),
                    new Numbering(true, Per.YEAR, 1, "", "{series}{YYYY}{N:6}"),
                    new Numbering(false, Per.NONE, 1, 1, "", "", List.of(), Secret.NONE, true));

    private static final List<String> LATER_FORMATS =
            List.of("L{YYYY}{MM}{DD}:{N}", "S{YYYY}{MM}{DD}={X:6}");

    private final boolean later;
    private final SplittableRandom random;
    private final boolean keysExpire;

    /**
     * @param later whether to use what release 0.2.0 lacks
     */
    Choices(SplittableRandom random, boolean keysExpire, boolean later) {
        this.later = later;
        this.random = random;
        this.keysExpire = keysExpire;
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T of(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    SequenceDefinition definition(boolean mayLoad) {
        Numbering numbering = numbering();
        long increment = increment(oneIn(3));
        long[] range =
                switch (LATER_NUMBERINGS.contains(numbering)
                        ? 5 * random.nextInt(2)
                        : random.nextInt(6)) {
                    case 0 -> new long[] {1, 12};
                    case 1 -> new long[] {Long.MAX_VALUE - 40, Long.MAX_VALUE};
                    case 2 ->
                            new long[] {
                                numbering.format().isEmpty() ? Long.MIN_VALUE : 0, Long.MAX_VALUE
                            };
                    case 3 ->
                            numbering.format().isEmpty()
                                    ? new long[] {Long.MIN_VALUE, Long.MIN_VALUE + 40}
                                    : new long[] {0, 40};
                    default -> new long[] {1, 100_000};
                };
        long start = oneIn(3) ? range[0] / 2 + range[1] / 2 : increment > 0 ? range[0] : range[1];
        boolean accounts = oneIn(2);
        boolean free = !accounts && numbering.isNone();
        boolean cached = free && oneIn(4);
        return new SequenceDefinition(
                DataType.BIGINT,
                start,
                increment,
                range[0],
                range[1],
                free && oneIn(3),
                cached ? 5 : 1,
                !cached,
                keepKeys(),
                accounts,
                numbering,
                mayLoad && oneIn(25),
                false,
                0,
                false);
    }

    /** A definition with CACHE and ORDER, which usually has enough values for a block. */
    SequenceDefinition orderedDefinition() {
        long increment = oneIn(8) ? (oneIn(2) ? 300_000 : -300_000) : increment(oneIn(3));
        boolean wide = oneIn(2);
        long min = wide ? Long.MIN_VALUE : 1;
        long max = wide ? Long.MAX_VALUE : 30_000;
        long start = increment > 0 ? min : max;
        if (oneIn(3)) {
            start = increment > 0 ? max - 3_000 : min + 3_000;
        }
        return TestDefinitions.of(
                DataType.BIGINT, start, increment, min, max, oneIn(3), cache(), true);
    }

    long cache() {
        return of(List.of(2L, 20L, Long.MAX_VALUE));
    }

    boolean usesLaterFeatures() {
        return later;
    }

    private Numbering numbering() {
        return of(later && oneIn(4) ? LATER_NUMBERINGS : NUMBERINGS);
    }

    private NumberingOptions numberingOptions(Numbering now) {
        if (!later || !now.needsDate() || !oneIn(3)) {
            return oneIn(12) ? NumberingOptions.of(numbering()) : NumberingOptions.NONE;
        }
        boolean changes = now.per() != Per.NONE && oneIn(2);
        return new NumberingOptions(
                null,
                null,
                1,
                1,
                null,
                null,
                changes
                        ? List.of(new Numbering.Change(now.periodStart(day()), of(LATER_FORMATS)))
                        : List.of(),
                Secret.NONE,
                changes ? new Secret(Integer.toString(random.nextInt(10)).repeat(32)) : Secret.NONE,
                changes ? null : (Boolean) !now.datesInOrder());
    }

    private long keepKeys() {
        return keysExpire && oneIn(3)
                ? 4
                : SequenceDefinition.KEEP_KEYS_SECONDS * (oneIn(4) ? 2 : 1);
    }

    private long increment(boolean descending) {
        long size = INCREMENTS[random.nextInt(INCREMENTS.length)];
        return !descending ? size : size == Long.MAX_VALUE ? Long.MIN_VALUE : -size;
    }

    /** One or two options of an ALTER SEQUENCE. */
    SequenceOptions options(SequenceInfo now, long position, boolean mayLoad) {
        SequenceDefinition d = now.definition();
        return SequenceOptions.builder()
                .start(oneIn(8) ? (Long) near(d, position) : null)
                .increment(oneIn(3) ? (Long) increment(d.increment() < 0 != oneIn(4)) : null)
                .minValue(oneIn(10) ? new Bound(oneIn(3) ? null : near(d, position)) : null)
                .maxValue(oneIn(10) ? new Bound(oneIn(3) ? null : near(d, position)) : null)
                .cycle(oneIn(5) ? (Boolean) (!d.cycle() && oneIn(2)) : null)
                .cache(oneIn(12) ? (Long) (oneIn(2) ? 1L : 5L) : null)
                .keepKeysSeconds(oneIn(8) ? (Long) keepKeys() : null)
                .accounts(oneIn(6) ? (Boolean) !oneIn(3) : null)
                .numbering(numberingOptions(d.numbering()))
                .loading((mayLoad && (d.loading() || oneIn(30))) ? (Boolean) !d.loading() : null)
                .build();
    }

    /** A number within a few steps of a position, mostly between two steps; or near a bound. */
    long near(SequenceDefinition d, long position) {
        if (oneIn(15)) {
            return (oneIn(2) ? d.minValue() : d.maxValue()) + random.nextInt(-1, 2);
        }
        long size = d.increment() > 10 || d.increment() < -10 ? 10 : Math.abs(d.increment());
        return position
                + (oneIn(3) ? random.nextInt(-1, 2) : random.nextLong(-2 * size - 1, 2 * size + 2));
    }

    int day() {
        return FIRST_DAY + DAYS[random.nextInt(DAYS.length)];
    }

    /** Selects a counter; rarely with an argument too many or too few. */
    CounterChoice counter(Numbering numbering) {
        return new CounterChoice(
                numbering.series() != oneIn(40) ? SERIES[random.nextInt(SERIES.length)] : "",
                numbering.needsDate() != oneIn(40) ? day() : Days.NONE);
    }
}
