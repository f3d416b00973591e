package io.nextval.server.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.FirstAccounts.Age;
import io.nextval.server.state.view.Account.State;
import io.nextval.sql.Parser;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.LongStream;

/** Nextval begins on 10 June 2026, with documents that are dated 1 June. */
@Timeout(10)
final class FirstAccountsTest {
    private static final long BEGAN = Instant.parse("2026-06-10T12:00:00Z").toEpochMilli();
    private static final String DAY = "2026-06-01";
    private static final String KEY = "row@key:00000000-0000-0001-0000-000000000001";
    private static final int TABLE = 1;

    private FirstAccounts first = of("");

    private static FirstAccounts of(String options) {
        SequenceDefinition definition =
                assertDoesNotThrow(
                        () ->
                                ((CreateSequence)
                                                Parser.parseStored(
                                                        "CREATE SEQUENCE s PER YEAR WITH ACCOUNTS "
                                                                + options))
                                        .options()
                                        .resolve());
        return new FirstAccounts(definition);
    }

    private static int day(String date) {
        return date.isEmpty() ? Days.NONE : Days.of(LocalDate.parse(date));
    }

    private void skip(long from, long to, String reason) {
        first.add(
                new ReportedAccount(
                        "",
                        day("2026-01-01"),
                        from,
                        to,
                        1,
                        State.SKIPPED,
                        "",
                        "",
                        Days.NONE,
                        "",
                        0,
                        "",
                        BEGAN,
                        reason,
                        null));
    }

    private void draw(long number, String key) {
        first.add(
                new ReportedAccount(
                        "",
                        day("2026-01-01"),
                        number,
                        number,
                        1,
                        State.SETTLED,
                        key,
                        "",
                        day(DAY),
                        "",
                        BEGAN,
                        "",
                        BEGAN,
                        "",
                        null));
    }

    private static NumberedDocument row(long number, String date, String id, String rowKey) {
        RowMarks marks = new RowMarks("", id, "", date, "", 0, false);
        return new NumberedDocument(
                "",
                number,
                0,
                "",
                day(date),
                day(date),
                "",
                State.SETTLED,
                "",
                "invoice",
                marks,
                id,
                rowKey,
                TABLE);
    }

    private static ForeignRow foreign(String date, String id, String rowKey, boolean lacksKey) {
        return new ForeignRow("", "", day(date), "R/7", id, rowKey, lacksKey, TABLE);
    }

    private List<Long> oldNumbers(long from, long to) {
        return LongStream.rangeClosed(from, to)
                .filter(number -> first.isOld(row(number, DAY, "", "")))
                .boxed()
                .toList();
    }

    @Test
    void numbersThatWerePassedBeforeTheFirstDrawAreOldInAnyOrderOfAccounts() {
        skip(6, 7, "advance");
        draw(5, KEY);
        skip(3, 4, "the old system");

        assertThat(oldNumbers(1, 9)).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aRecordedTakeoverIsOldEvenAfterADraw() {
        draw(1, KEY);
        skip(2, 3, Takeover.REASON);

        assertThat(oldNumbers(1, 5)).containsExactly(2L, 3L);
    }

    @Test
    void aTakeoverReachesUpToTheNextStep() {
        first = of("INCREMENT -3 MAXVALUE 9 START 9");
        skip(9, 6, Takeover.REASON);

        assertThat(oldNumbers(1, 9)).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void aMarginAndWhatFollowsItAreNotOld() {
        skip(2, 3, "margin of a restore");
        skip(4, 5, "advance");

        assertThat(oldNumbers(1, 6)).containsExactly(1L);
    }

    @Test
    void forgottenNumbersAreNotOld() {
        first.addForgotten("", day(DAY));
        draw(5, KEY);

        assertThat(oldNumbers(1, 6)).isEmpty();
    }

    @Test
    void aCounterWithoutAccountsHasOldNumbersUpToItsPosition() {
        assertThat(oldNumbers(0, 5)).containsExactly(0L);

        first.addCounter(new Position("", day(DAY), 2, true));

        assertThat(oldNumbers(0, 5)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void anUnknownCounterSeemsOldOnlyWithoutATakeover() {
        draw(5, "invoice.code@shop:50");

        assertThat(first.seemsOld(row(7, "2019-05-05", "3", ""))).isTrue();
        assertThat(first.seemsOld(row(7, "2019-05-05", "51", ""))).isFalse();
        assertThat(first.seemsOld(row(7, "2027-05-05", "3", ""))).isFalse();

        skip(1, 4, Takeover.REASON);

        assertThat(first.seemsOld(row(7, "2019-05-05", "3", ""))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'', 99", "2019-05-05, 99", "2099-05-05, 1"})
    void afterATakeoverTheKeyDecidesWhateverTheDateAndTheId(String date, String id) {
        skip(1, 1, Takeover.REASON);
        draw(2, KEY);
        first.addRow(row(1, DAY, "10", ""));
        first.addRow(row(2, DAY, "20", KEY));

        assertThat(first.ageOf(foreign(date, id, "", true))).isEqualTo(Age.OLD);
        assertThat(first.ageOf(foreign(date, id, KEY, false))).isEqualTo(Age.NEW);
    }

    /** Nextval has numbered the rows with the ids 10 and 20. */
    @ParameterizedTest
    @CsvSource({
        "'',         5,    OLD,     true",
        "'',         15,   UNKNOWN, false",
        "'',         uuid, UNKNOWN, false",
        "2026-05-31, 15,   OLD,     true",
        "2026-05-31, 25,   UNKNOWN, true",
        "2026-06-10, 5,    OLD,     true",
        "2026-06-10, 15,   UNKNOWN, true",
        "2026-06-10, uuid, OLD,     true",
        "2026-06-11, 5,    NEW,     false"
    })
    void withoutKeysTheDateAndTheIdMustAgree(String date, String id, Age age, boolean canLeaveOut) {
        draw(1, "invoice.code@shop:10");
        draw(2, "invoice.code@shop:20");

        assertThat(first.ageOf(foreign(date, id, "", false))).isEqualTo(age);
        assertThat(first.canLeaveOut(foreign(date, id, "", false))).isEqualTo(canLeaveOut);
    }

    @Test
    void aRestoreKeepsARowThatMayHaveANewerFormat() {
        first.addCounter(new Position("", day(DAY), 2, true));

        assertThat(first.canLeaveOut(foreign("2026-12-31", "1", "", false))).isTrue();
        assertThat(first.canLeaveOut(foreign("2027-01-01", "1", "", false))).isFalse();
    }
}
