package io.nextval.server.execution.statements.select;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The leader's date, at the last second of a period and the first of the next. */
class TodayTest {
    private final GroupState state = Requests.readyGroup();
    private long calls;

    private void create(String options) throws SqlException {
        CreateSequence create = (CreateSequence) Parser.parse("CREATE SEQUENCE s " + options);
        one(state, Requests.createSequence(call(++calls), "s", create.options().resolve()));
    }

    private Command draw(String series, String key) {
        CounterChoice choice = new CounterChoice(series, Days.NONE);
        return key.isEmpty()
                ? new OnCounterCommand(
                        choice, true, new NextByNameCommand(call(++calls), "public", "s", 1, true))
                : new CounterKeyCommand(
                        choice, true, new NumberForCommand(0, false, "public", "s", key, false));
    }

    private static Today at(String time) {
        ClusterClock clock =
                new ClusterClock("n1", InstantSource.fixed(Instant.parse(time)), () -> 0);
        clock.observe(Set.of("n1"), List.of());
        return new Today(clock);
    }

    private String code(Today leader, Command command) {
        Answer answer = one(state, leader.addIfKnown(command));
        if (answer instanceof Answer.NeedsDate needed) {
            answer = one(state, Objects.requireNonNull(leader.add(command, needed)));
        }
        return ((Answer.Coded) answer).code();
    }

    @Test
    void aFiscalYearBeginsAtMidnightInTheZone() throws SqlException {
        create(
                "WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT 'INV/{YY}-{EE}/{N:6}' ");
        Today before = at("2026-03-31T18:29:59Z");
        Today after = at("2026-03-31T18:30:00Z");
        code(before, draw("acme", ""));
        Command retried = draw("acme", "");
        assertThat(code(before, retried)).isEqualTo("INV/25-26/000002");
        assertThat(code(before, draw("acme", "k"))).isEqualTo("INV/25-26/000003");
        assertThat(code(after, draw("acme", ""))).isEqualTo("INV/26-27/000001");
        assertThat(code(after, draw("acme", "k"))).isEqualTo("INV/25-26/000003");
        assertThat(code(after, retried)).isEqualTo("INV/25-26/000002");
        assertThat(code(after, draw("acme", ""))).isEqualTo("INV/26-27/000002");
    }

    @Test
    void aCalendarYearEndsAtMidnightInTheZone() throws SqlException {
        create("PER YEAR TIME ZONE 'America/Los_Angeles' FORMAT '{YYYY}-{N:4}'");
        assertThat(code(at("2027-01-01T07:59:59Z"), draw("", ""))).isEqualTo("2026-0001");
        assertThat(code(at("2027-01-01T08:00:00Z"), draw("", ""))).isEqualTo("2027-0001");
    }

    @Test
    void onlyTheFirstCallOfALeaderTakesTwoEntries() throws SqlException {
        create("PER DAY TIME ZONE 'UTC'");
        Today leader = at("2027-01-01T00:00:00Z");
        long entries = state.appliedEntries();
        for (int i = 1; i <= 3; i++) {
            assertThat(code(leader, draw("", ""))).isEqualTo(Integer.toString(i));
        }
        assertThat(state.appliedEntries() - entries).isEqualTo(4);
    }
}
