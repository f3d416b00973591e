package io.nextval.server.cli.backup.position;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cli.backup.position.MarginRule.Known;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

@Timeout(60)
final class MarginRuleTest {
    private static final QualifiedName NAME = new QualifiedName("public", "s");

    private static SequenceDefinition definition(String options) throws SqlException {
        return ((CreateSequence) Parser.parse("CREATE SEQUENCE s " + options)).options().resolve();
    }

    private static Known known(String options, Rate rate, Duration age) throws SqlException {
        return new Known(definition(options), 1, false, false, rate, age, 0);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1, 10000000, false",
        "INCREMENT 50, 1, 200000, false",
        "INCREMENT 3 START 2, 2, 3333334, false",
        "INCREMENT -7, -1, 1428572, false",
        "INCREMENT 1000000, 1, 1000, false",
        "MINVALUE -9223372036854775808, -9223372036854775808, 10000000, false",
        "AS integer, 1, 10000000, false",
        "AS integer, 2047483647, 1000000, true",
        "AS integer INCREMENT -2, -2047483648, 500000, true",
        "AS smallint, 1, 1000, true",
        "MAXVALUE 1000001 CYCLE, 1000000, 10000, false",
        "WITH ACCOUNTS, 1, 1000, true",
        "WITH SERIES, 1, 1000, true",
        "PER YEAR, 1, 1000, true",
        "FORMAT 'A{N}', 1, 1000, true"
    })
    void skipsADistanceInPlainSequencesOnly(
            String options, long position, long values, boolean isNarrow) throws SqlException {
        Margin margin =
                MarginRule.byDefault(
                        new Known(
                                definition(options),
                                position,
                                false,
                                false,
                                Rate.NONE,
                                Duration.ZERO,
                                0));

        assertThat(margin.values()).isEqualTo(values);
        assertThat(margin.isNarrow()).isEqualTo(isNarrow);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, 0, 6000, 0, 1000",
        "true, 5000, 5000, 0, 0, 5000",
        "true, 5000, 5000, 90, 0, 75000",
        "true, 0, 24000, 120, 0, 20000",
        "true, 3, 3, 60, 0, 1000",
        "true, 3, 3, 60, 7000, 7000",
        "false, 5000, 5000, 90, 0, 10000000",
        "false, 200000, 0, 720, 0, 24000000",
        "false, 0, 0, 0, 50000000, 50000000"
    })
    void neverSkipsLessThanTheEstimate(
            boolean hasKeys, long lastHour, long lastDay, long ageMinutes, long least, long values)
            throws SqlException {
        Known known =
                new Known(
                        definition(""),
                        1,
                        false,
                        hasKeys,
                        new Rate(lastHour, lastDay),
                        Duration.ofMinutes(ageMinutes),
                        least);

        assertThat(MarginRule.DEFAULT.of(NAME, known, null).values()).isEqualTo(values);
    }

    @Test
    void documentsSkipOnlyIfRowsAreLostOrTheUserNamesTheirSequence() throws SqlException {
        Known known =
                new Known(
                        definition("WITH ACCOUNTS"),
                        1,
                        false,
                        true,
                        Rate.NONE,
                        Duration.ZERO,
                        100_000);

        assertThat(MarginRule.DEFAULT.afterDocuments(NAME, known)).isEqualTo(Margin.NONE);
        assertThat(MarginRule.exactly(7).afterDocuments(NAME, known)).isEqualTo(Margin.NONE);
        assertThat(new MarginRule(7L, Map.of(NAME, 5L), false).afterDocuments(NAME, known).values())
                .isEqualTo(5);
        assertThat(new MarginRule(7L, Map.of(), true).afterDocuments(NAME, known).values())
                .isEqualTo(7);
        assertThat(new MarginRule(null, Map.of(), true).afterDocuments(NAME, known).values())
                .isEqualTo(1_000);
    }

    @Test
    void aColumnLimitsOnlyTheDefault() throws SqlException {
        Known known = known("", Rate.NONE, Duration.ZERO);

        assertThat(MarginRule.DEFAULT.of(NAME, known, 20_000_000L).values()).isEqualTo(10_000_000);
        assertThat(MarginRule.DEFAULT.of(NAME, known, 32_000L))
                .extracting(Margin::values, Margin::isNarrow)
                .containsExactly(16_000L, true);
        assertThat(MarginRule.exactly(7).of(NAME, known, 4L).values()).isEqualTo(7);
        assertThat(new MarginRule(7L, Map.of(NAME, 0L), false).of(NAME, known, null).values())
                .isZero();
    }

    @Test
    void needsAKnownAgeOnlyForTheDefault() throws SqlException {
        Known future = known("", Rate.NONE, Duration.ofDays(-1));

        assertThatThrownBy(() -> MarginRule.DEFAULT.of(NAME, future, null))
                .hasMessageContaining("24 h 0 min in the future");
        assertThat(MarginRule.DEFAULT.afterDocuments(NAME, future)).isEqualTo(Margin.NONE);
        assertThat(MarginRule.exactly(7).of(NAME, future, null).values()).isEqualTo(7);
        assertThat(
                        MarginRule.DEFAULT
                                .of(NAME, known("", Rate.NONE, Duration.ofMinutes(-5)), null)
                                .values())
                .isEqualTo(10_000_000);
    }

    @Test
    void notesARateThatMattersForADay() throws SqlException {
        Instant now = Instant.parse("2026-05-01T10:00:00Z");
        Rate rate = new Rate(200, 900);
        Known invoices = known("WITH ACCOUNTS", rate, Duration.ZERO);

        String comment = RateNote.comment(invoices, "two\nlines", now);
        RateNote note = RateNote.of(RateNote.comment(invoices, comment, now));

        assertThat(note.text()).isEqualTo("two\nlines");
        assertThat(note.or(new Rate(300, 300), now)).isEqualTo(new Rate(300, 900));
        assertThat(note.or(Rate.NONE, now.plus(Duration.ofHours(25)))).isEqualTo(Rate.NONE);
        assertThat(RateNote.comment(known("", rate, Duration.ZERO), null, now)).isNull();
        assertThat(RateNote.comment(invoices, "x".repeat(1_000), now)).hasSize(1_000);
    }
}
