package io.nextval.sql.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.sql.error.SqlException;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

import java.time.LocalDate;

/** Reads generated texts back, and texts with one wrong character. */
final class CodeReadingTest {
    private static final String SEED = "20270101";
    private static final int FIRST_DAY = Days.of(LocalDate.of(1999, 1, 1));

    @Provide
    Arbitrary<Numbering> numberings() {
        return Arbitraries.of(
                new Numbering(true, Per.NONE, 1, "", ""),
                new Numbering(true, Per.NONE, 1, "", "{series}-{N}"),
                new Numbering(true, Per.NONE, 1, "", "RF{rf} {series} {N:4}"),
                new Numbering(true, Per.NONE, 1, "", "{YYYY}{MM}{DD}-{N}/{mod97}"),
                new Numbering(true, Per.YEAR, 4, "", "INV/{YY}-{EE}/{N:6}"),
                new Numbering(true, Per.YEAR, 7, "", "{series}/{EEEE}/{MM}/{N}{luhn}"),
                new Numbering(true, Per.MONTH, 1, "", "{N:3}.{MM}.{YY}.{series}"),
                new Numbering(true, Per.DAY, 1, "", "{YY}{MM}{DD}{N:2}"));
    }

    @Provide
    Arbitrary<String> series() {
        return Arbitraries.of("a", "acme", "7", "2026", "B12");
    }

    @Property(tries = 3_000, seed = SEED)
    void aTextGivesItsSeriesPeriodAndNumber(
            @ForAll("numberings") Numbering numbering,
            @ForAll("series") String series,
            @ForAll @IntRange(max = 20_000) int days,
            @ForAll @LongRange(max = 999_999_999_999L) long number)
            throws SqlException {
        int day = FIRST_DAY + days;
        String code = numbering.code(series, day, number);
        CodeReading reading =
                requireNonNull(
                        CodeReading.nearest(
                                numbering, numbering.printsSeries() ? "" : series, code, day),
                        code);
        assertThat(reading.series()).isEqualTo(series);
        assertThat(reading.number()).isEqualTo(number);
        assertThat(numbering.periodStart(reading.day())).isEqualTo(numbering.periodStart(day));
    }

    @Property(tries = 10_000, seed = SEED)
    void aChangedTextIsRefusedOrIsTheTextOfWhatWasRead(
            @ForAll("numberings") Numbering numbering,
            @ForAll @IntRange(max = 40) int position,
            @ForAll("insertions") String insertion,
            @ForAll boolean replaces)
            throws SqlException {
        String whole = numbering.code("acme", FIRST_DAY + 10_000, 42);
        int at = position % whole.length();
        String code = whole.substring(0, at) + insertion + whole.substring(replaces ? at + 1 : at);
        CodeReading reading =
                CodeReading.nearest(
                        numbering, numbering.printsSeries() ? "" : "acme", code, FIRST_DAY);
        if (reading != null) {
            assertThat(numbering.code(reading.series(), reading.day(), reading.number()))
                    .isEqualTo(code);
        }
    }

    @Provide
    Arbitrary<String> insertions() {
        return Arbitraries.of(
                "", "0", "1", "9", "-", "+", "/", " ", "٣", "\n", "a", "9".repeat(20));
    }
}
