package io.nextval.server.state;

import static io.nextval.server.state.Requests.call;

import io.nextval.rules.Per;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;

import java.time.LocalDate;
import java.util.List;

/** A short history of a sequence with series, fiscal years, a format, keys and accounts. */
final class GoldenCounters {
    private static final int APRIL = Days.of(LocalDate.of(2026, 4, 1));
    private static final long WALL_MILLIS = 1_775_001_600_000L;

    private GoldenCounters() {}

    static List<Batch> sequencer() {
        Numbering numbering =
                new Numbering(true, Per.YEAR, 4, "UTC", "{series}/{YY}-{EE}/{N:3}{luhn}");
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.BIGINT, 1, 1, 1, 999, false, 1, true, 60, true, numbering);
        return List.of(
                new Batch(
                        7,
                        WALL_MILLIS,
                        List.of(
                                new AdoptSlotsCommand(0, 4095),
                                Requests.register(1),
                                Requests.createSequence(call(1), "s", definition),
                                draw(2, new CounterChoice("a", Days.NONE)),
                                draw(2, new CounterChoice("a", APRIL, "UTC")),
                                key("a", APRIL - 1),
                                key("a", APRIL))),
                new Batch(
                        8,
                        WALL_MILLIS + 1,
                        List.of(
                                new AdvanceCountersCommand(
                                        call(3),
                                        "public",
                                        "s",
                                        List.of(
                                                new AdvanceCounters.Position("a", APRIL, 40, true),
                                                new AdvanceCounters.Position(
                                                        "b", APRIL - 1, 7, false))),
                                alter(4, AlterCounters.Setting.NEW_COUNTERS_SKIP, 10),
                                alter(5, AlterCounters.Setting.QUOTA, 5),
                                draw(6, new CounterChoice("c", APRIL)),
                                alter(7, AlterCounters.Setting.CLOSE_BEFORE, APRIL),
                                draw(8, new CounterChoice("b", APRIL - 1)))));
    }

    private static Command draw(long call, CounterChoice choice) {
        return new OnCounterCommand(
                choice, true, new NextByNameCommand(call(call), "public", "s", 1, true));
    }

    private static Command key(String series, int day) {
        return new CounterKeyCommand(
                new CounterChoice(series, day),
                true,
                new NumberForCommand(0, false, "public", "s", "k", false));
    }

    private static Command alter(long call, AlterCounters.Setting setting, long value) {
        return new AlterCountersCommand(call(call), "public", "s", setting, value);
    }
}
