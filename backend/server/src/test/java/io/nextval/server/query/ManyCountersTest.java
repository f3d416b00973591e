package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Queries read only the counters that they need, and their shortcuts change no result. */
@Timeout(120)
final class ManyCountersTest {
    private static final int TENANTS = 30;
    private static final int YEARS = 3;
    private static final Numbering YEARLY =
            new Numbering(true, Per.YEAR, 1, "", "{series}-{YYYY}-{N:3}");

    private final CounterSource source = new CounterSource();
    private final CatalogQueries queries = new CatalogQueries(source, Clock.systemUTC());

    @AfterEach
    void close() {
        queries.close();
    }

    private void create(String name, long increment, boolean accounts) {
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.BIGINT,
                        increment > 0 ? 1 : 1000,
                        increment,
                        1,
                        1000,
                        false,
                        1,
                        true,
                        SequenceDefinition.KEEP_KEYS_SECONDS,
                        accounts,
                        YEARLY);
        source.apply(
                1,
                ticket -> new CreateSequenceCommand(ticket, "public", name, definition, false, 0));
    }

    private static int day(int year) {
        return Days.of(LocalDate.of(year, 6, 1));
    }

    /** Fills a rising and a falling sequence, with voids, skipped ranges and a clock that jumps. */
    private void fill() {
        Random random = new Random(38);
        create("up", 1, true);
        create("down", -1, true);
        for (int i = 0; i < 6_000; i++) {
            boolean up = i % 2 == 0;
            String name = up ? "up" : "down";
            CounterChoice choice =
                    new CounterChoice(
                            "t" + random.nextInt(TENANTS), day(2025 + random.nextInt(YEARS)));
            long now = random.nextInt(100) == 0 ? 10_000 - i : 100_000 + i;
            long number =
                    ((Answer.Granted)
                                    on(
                                            choice,
                                            now,
                                            ticket ->
                                                    new NextByNameCommand(
                                                            ticket, "public", name, 1, true)))
                            .first();
            int fate = random.nextInt(10);
            if (fate < 6) {
                on(
                        choice,
                        now,
                        ticket ->
                                new EndNumbersCommand(
                                        ticket,
                                        "public",
                                        name,
                                        List.of(number),
                                        fate == 0 ? "cancelled" : null));
            } else if (fate == 6) {
                on(
                        choice,
                        now,
                        ticket ->
                                new AdvanceCommand(
                                        ticket, "public", name, number + (up ? 4 : -4), "paper"));
            }
        }
    }

    private Answer on(CounterChoice choice, long now, Function<Ticket, Command.Ticketed> command) {
        return source.apply(
                now, ticket -> new OnCounterCommand(choice, false, command.apply(ticket)));
    }

    private String run(String sql, String... parameters) throws Exception {
        source.visited.set(0);
        source.opened.clear();
        String result = QueryTranscript.of(queries, sql, List.of(parameters));
        assertThat(result).as(sql).doesNotStartWith("ERROR");
        return result;
    }

    @Test
    @Tag("thorough")
    void shortcutsGiveTheSameRowsAsAFullScan() throws Exception {
        fill();
        List<String> filters =
                List.of(
                        "sequence_name = 'up' AND series = 't7' AND period_start = '2026-01-01'",
                        "series IN ('t1', 't2') AND period_start > '2025-01-01' AND number > 20",
                        "'2026-06-01' >= period_start AND state = 'open' AND number <= 990",
                        "upper(series) LIKE 'T2_' AND number BETWEEN 10 AND 980",
                        "(series = 't3' OR state = 'void') AND on_date = '2027-06-01'");
        List<String> orders =
                List.of(
                        "number FROM %s ORDER BY number LIMIT 9 OFFSET 3",
                        "number FROM %s ORDER BY number DESC, series LIMIT 40",
                        "code FROM %s ORDER BY sequence_name, period_start DESC, series, number DESC LIMIT 25",
                        "drawn_at FROM %s ORDER BY drawn_at LIMIT 12",
                        "drawn_at FROM %s ORDER BY drawn_at DESC LIMIT 12",
                        "count(*), min(code), sum(count) FROM %s");
        for (String filter : filters) {
            for (String order : orders) {
                // No condition moves below a LIMIT.
                String all = "(SELECT * FROM nextval.numbers LIMIT 1000000) n WHERE " + filter;
                String expected = run("SELECT " + order.formatted(all));
                assertThat(source.opened).hasSize(TENANTS * YEARS);
                String sql = "SELECT " + order.formatted("nextval.numbers WHERE " + filter);
                assertThat(run(sql)).as(sql).isEqualTo(expected).doesNotContain("(0 rows)", "NULL");
            }
        }
    }

    @Test
    void aFilterReadsNoAccountsOfOtherCounters() throws Exception {
        fill();
        String up = "SELECT code FROM nextval.numbers WHERE sequence_name = 'up' AND ";
        assertThat(run(up + "series = ? AND period_start = ?", "t7", "2026-01-01"))
                .contains("t7-2026-001\n");
        assertThat(source.opened).containsExactly("t7 2026-01-01");
        assertThat(source.visited).hasValueLessThanOrEqualTo(3);

        run(up + "series = 't7'");
        assertThat(source.opened).hasSize(YEARS);
        assertThat(source.visited).hasValueLessThanOrEqualTo(2 * YEARS);

        run(up + "period_start = DATE '2026-01-01'");
        assertThat(source.opened).hasSize(TENANTS);
        assertThat(source.visited).hasValueLessThanOrEqualTo(TENANTS + 1);

        run(up + "series IN ('t1', 't2') AND period_start > '2026-01-01'");
        assertThat(source.opened).containsExactlyInAnyOrder("t1 2027-01-01", "t2 2027-01-01");

        assertThat(run(up + "(series IS NULL OR period_start IS NULL)")).endsWith("(0 rows)");
        assertThat(source.opened).isEmpty();
    }

    /** A query that exceeds the limits of time or memory fails. */
    @Test
    @Tag("thorough")
    @Tag("nightly")
    void aMillionCountersStayWithinTheQueryLimits() throws Exception {
        create("many", 1, false);
        for (int first = 0; first < 1_000_000; first += 1_000) {
            List<AdvanceCounters.Position> positions = new ArrayList<>();
            for (int i = first; i < first + 1_000; i++) {
                positions.add(
                        new AdvanceCounters.Position(
                                "t" + i / 2,
                                day(2025 + i % 2),
                                i == 777_777 ? 990 : 1 + i % 500,
                                true));
            }
            source.apply(
                    1, ticket -> new AdvanceCountersCommand(ticket, "public", "many", positions));
        }
        assertThat(run("SELECT count(*) FROM nextval.series")).contains("\n1000000\n");
        assertThat(
                        run(
                                "SELECT count(*) FROM nextval.series WHERE series LIKE 't4999%' AND period_end < '2026-01-01'"))
                .contains("\n111\n");
        assertThat(run("SELECT series FROM nextval.series ORDER BY last_value DESC LIMIT 1"))
                .contains("\nt388888\n");
        assertThat(run("SELECT last_value FROM nextval.series WHERE series = 't388888'"))
                .contains("\n990\n", "(2 rows)");
        assertThat(source.visited).hasValueLessThanOrEqualTo(4);
        assertThat(run("SELECT counters, percent_used, numbers_left FROM nextval.sequences"))
                .contains("\n1000000 | 99.00 | 10\n");
    }
}
