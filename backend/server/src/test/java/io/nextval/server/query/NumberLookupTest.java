package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.AccountEntry.Kind;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.TestDefinitions;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A query by key, code or last number gives the rows of a scan, and reads few accounts. */
@Timeout(120)
@Tag("thorough")
final class NumberLookupTest {
    private static final List<String> SERIES = List.of("a", "a-2026", "b");
    private static final int LAST = 1_500;

    /** No condition moves below a LIMIT. */
    private static final String SCAN = "(SELECT * FROM nextval.numbers LIMIT 1000000) n";

    private final CounterSource source = new CounterSource();
    private final CatalogQueries queries = new CatalogQueries(source, Clock.systemUTC());

    @AfterEach
    void close() {
        queries.close();
    }

    /** Restores the accounts, because only a restore can still give one key several of them. */
    private void fill(String format, int step) {
        Numbering plain = new Numbering(true, Per.YEAR, 1, "", format);
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.BIGINT,
                        step > 0 ? 1 : LAST,
                        step,
                        1,
                        LAST,
                        false,
                        1,
                        true,
                        SequenceDefinition.KEEP_KEYS_SECONDS,
                        true,
                        plain.scrambles() ? plain.withSecret(new Secret("0f".repeat(16))) : plain);
        source.apply(
                1,
                ticket -> new CreateSequenceCommand(ticket, "public", "s", definition, false, 0));
        for (String series : SERIES) {
            for (int year : List.of(2026, 2027)) {
                int day = Days.of(LocalDate.of(year, 1, 1));
                List<AdvanceCounters.Position> end =
                        List.of(
                                new AdvanceCounters.Position(
                                        series, day, step > 0 ? LAST : 1, true));
                source.apply(1, ticket -> new AdvanceCountersCommand(ticket, "public", "s", end));
                for (String packed :
                        new AccountBatch(false, new CounterChoice(series, day), entries(day, step))
                                .pack()) {
                    source.apply(
                            1, ticket -> new RestoreAccountsCommand(ticket, "public", "s", packed));
                }
            }
        }
    }

    /** The first ten numbers of each hundred are a summarized or a skipped range. */
    private static List<AccountEntry> entries(int firstDay, int step) {
        List<AccountEntry> entries = new ArrayList<>();
        for (int i = 0; i < LAST; i += i % 100 == 0 ? 10 : 1) {
            long number = step > 0 ? 1 + i : LAST - i;
            long last = number + 9L * step;
            int day = firstDay + i / 5;
            if (i % 200 == 0) {
                Summary summary = new Summary(day, day, 1, 2L, "order " + i);
                entries.add(AccountEntry.summarized(number, last, step, 1, 1, summary));
            } else if (i % 100 == 0) {
                entries.add(
                        new AccountEntry(Kind.SKIPPED, number, last, step, 1, "", "", 1, "", "x"));
            } else {
                String key = i % 7 == 0 ? "" : "order " + (i % 1_000);
                entries.add(
                        new AccountEntry(
                                Kind.SETTLED, number, number, 0, 1, "", key, 1, "", "", day));
            }
        }
        return entries;
    }

    private String run(String sql, String... parameters) throws Exception {
        source.scanned.set(0);
        source.opened.clear();
        String result = QueryTranscript.of(queries, sql, List.of(parameters));
        assertThat(result).as(sql).doesNotStartWith("ERROR");
        return result;
    }

    /** Runs the query as a scan and as it is, and returns its rows. */
    private String likeAScan(String rest, String... parameters) throws Exception {
        String select = "SELECT series, period_start, number, last_number, key, code FROM ";
        String expected = run(select + SCAN + " WHERE " + rest, parameters);
        assertThat(run(select + "nextval.numbers WHERE " + rest, parameters))
                .as("%s %s", rest, List.of(parameters))
                .isEqualTo(expected);
        return expected;
    }

    /** A dump asks for each sequence in turn, so a scan would make its time quadratic. */
    @Test
    void findsASequenceByItsNameWithoutAScan() throws Exception {
        fill("", 1);
        String numbers =
                "SELECT number FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ? AND number = 11";
        assertThat(run(numbers, "public", "s")).endsWith("(6 rows)");
        assertThat(run(numbers, "public", "other")).endsWith("(0 rows)");
        assertThat(
                        run(
                                "SELECT series FROM nextval.series WHERE sequence_schema = 'public' AND sequence_name = 's'"))
                .endsWith("(6 rows)");
        assertThat(source.named).hasValue(0);
    }

    @Test
    void findsEveryAccountOfAKeyWithoutAScan() throws Exception {
        fill("INV-{YYYY}-{N}", 1);
        assertThat(likeAScan("key = ?", "order 11")).endsWith("(12 rows)");
        assertThat(source.scanned).hasValue(0);
        assertThat(likeAScan("key = ?", "order 611")).endsWith("(6 rows)");
        assertThat(likeAScan("key = ?", "order 200")).endsWith("(0 rows)");
        assertThat(likeAScan("key = 'order 11' AND number > 11 ORDER BY number DESC LIMIT 1"))
                .contains("1012");
        assertThat(likeAScan("key = 'order 11' AND key = 'order 12'")).endsWith("(0 rows)");
        assertThat(likeAScan("key = 'order 11' AND code = 'INV-2027-12'")).endsWith("(3 rows)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "INV-{YYYY}-{N}",
                "{series}-{YY}-{N:5}",
                "{series}-{YYYY}{MM}-{N}",
                "{YYYY}-{X:6}",
                "{series}/{YYYY}/{X:6}"
            })
    void findsACodeInTheCountersOfItsPeriodAndSeries(String format) throws Exception {
        fill(format, 1);
        // The first numbers of two ranges, and two numbers with accounts of their own.
        List<String> codes =
                run("SELECT code FROM nextval.numbers WHERE code IS NOT NULL AND series = 'a-2026'"
                                + " AND period_start = '2027-01-01'"
                                + " AND number IN (101, 201, 12, 1499)")
                        .lines()
                        .toList();
        assertThat(codes).hasSizeGreaterThanOrEqualTo(4);
        for (String code : codes.subList(1, codes.size() - 1)) {
            assertThat(likeAScan("code = '" + code + "'")).contains(code);
            assertThat(source.scanned).hasValue(0);
            assertThat(source.opened)
                    .hasSize(format.isEmpty() ? 6 : format.contains("{series}") ? 1 : 3);
        }
        // A range has only the code of its first number.
        assertThat(likeAScan("code = 'INV-2027-205'")).endsWith("(0 rows)");
        assertThat(likeAScan("code = '205'")).endsWith("(0 rows)");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void aBoundOnTheLastNumberFindsTheRangeAroundIt(int step) throws Exception {
        fill("INV-{YYYY}-{N}", step);
        String counter = "series = 'b' AND period_start = '2026-01-01' AND ";
        for (int at : List.of(0, 1, 590, 591, 595, 600, 601, 605, 610, 611, LAST, LAST + 1)) {
            String x = Integer.toString(at);
            for (String bound :
                    List.of(
                            "last_number >= ? ORDER BY number",
                            "last_number > ? ORDER BY last_number",
                            "last_number <= ? ORDER BY number DESC",
                            "last_number < ? ORDER BY number DESC",
                            "last_number = ? ORDER BY number")) {
                likeAScan(counter + bound + " LIMIT 2", x);
                assertThat(source.scanned).hasValueLessThanOrEqualTo(3);
            }
            String around =
                    step > 0
                            ? "number <= ? AND last_number >= ?"
                            : "number >= ? AND last_number <= ?";
            assertThat(likeAScan(counter + around, x, x))
                    .endsWith(at < 1 || at > LAST ? "(0 rows)" : "(1 rows)");
            assertThat(source.scanned).hasValueLessThanOrEqualTo(1);
        }
        assertThat(likeAScan("last_number > 9223372036854775807 LIMIT 1")).endsWith("(0 rows)");
    }
}
