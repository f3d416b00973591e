package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.commands.DueSummaries;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** The sequence {@code invoices} in a real state machine, and its forecast, in simulated time. */
final class SimulatedInvoicing {
    private static final LocalDate MONDAY = LocalDate.of(2024, 1, 1);
    private static final long HALF_DAY_MILLIS = 43_200_000;
    private static final String NAME = "invoices";

    private final SequenceDefinition definition;
    private final DueSummaries summaries = new DueSummaries();
    private GroupState state = GroupState.empty(1);
    private CapacityForecast forecast = CapacityForecast.NONE;
    private long logMillis;
    private long budgetBytes;
    private long client;
    private long calls;
    private long keys;

    SimulatedInvoicing(long budgetBytes, String options) throws SqlException {
        succeed(new AdoptSlotsCommand(0, Slots.COUNT - 1));
        succeed(new SetClusterVersionCommand(ClusterVersion.CURRENT));
        setBudget(budgetBytes);
        register();
        String sql = "CREATE SEQUENCE " + NAME + " " + options;
        definition = ((CreateSequence) Parser.parse(sql)).options().resolve();
        succeed(new CreateSequenceCommand(ticket(), "public", NAME, definition, false, 0));
    }

    private long wallMillis() {
        return MONDAY.toEpochDay() * 2 * HALF_DAY_MILLIS + HALF_DAY_MILLIS / 2 + logMillis;
    }

    private Answer apply(Command command) {
        return state.apply(new Batch(logMillis, wallMillis(), List.of(command))).get(0);
    }

    private void succeed(Command command) {
        assertThat(apply(command)).isNotInstanceOf(Answer.Rejected.class);
    }

    private void register() {
        Command command = new RegisterClientCommand(0, new UUID(0, logMillis + 1));
        client = ((Answer.Registered) apply(command)).registration();
        calls = 0;
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(client, calls, calls);
    }

    /** What a leader writes after the smallest heap has changed. */
    void setBudget(long bytes) {
        budgetBytes = bytes;
        succeed(new SetBudgetCommand(1, bytes, 1 << 20, bytes));
    }

    void alter(String sql) throws SqlException {
        AlterSequence alter = (AlterSequence) Parser.parse(sql);
        String name = alter.name().name();
        succeed(
                new AlterSequenceCommand(
                        ticket(), "public", name, false, alter.options(), false, null));
    }

    void forget(long upTo) {
        succeed(new ForgetNumbersCommand(ticket(), "public", NAME, upTo));
    }

    /** Skips numbers, and loads accounts for them at once, as a restore does from documents. */
    void restoreAccounts(int count) {
        restore(count, number -> AccountEntry.stored(number, "row@key:" + new UUID(1, number)));
    }

    /**
     * Loads full summarized ranges, each of which took this long, and of which the last ends now.
     */
    void restoreRanges(int count, Duration each) {
        Summary summary = new Summary(Days.NONE, Days.NONE, 0, null, "");
        restore(
                count,
                i -> {
                    long last = i * Summary.NUMBERS_MAX;
                    long end = wallMillis() - (count - i) * each.toMillis();
                    return AccountEntry.summarized(
                            last - Summary.NUMBERS_MAX + 1,
                            last,
                            1,
                            end - each.toMillis(),
                            end,
                            summary);
                });
    }

    private void restore(int count, LongFunction<AccountEntry> entry) {
        List<AccountEntry> entries = LongStream.rangeClosed(1, count).mapToObj(entry).toList();
        long last = entries.get(count - 1).last();
        succeed(new AdvanceCommand(ticket(), "public", NAME, last + 10_000_000, "margin"));
        for (String packed : new AccountBatch(false, CounterChoice.NONE, entries).pack()) {
            succeed(new RestoreAccountsCommand(ticket(), "public", NAME, packed));
        }
    }

    int day() {
        return (int) (logMillis / HALF_DAY_MILLIS / 2);
    }

    LocalDate date() {
        return MONDAY.plusDays(day());
    }

    /** The count if it is the morning of a weekday; otherwise 0. */
    int onWeekdays(int count) {
        return day() % 7 < 5 ? inTheMorning(count) : 0;
    }

    int inTheMorning(int count) {
        return logMillis / HALF_DAY_MILLIS % 2 == 0 ? count : 0;
    }

    /** Draws and settles invoices, and lets half a day pass. Returns the first refusal, if any. */
    Answer.@Nullable Rejected work(int invoices) {
        return work(invoices, Duration.ofMillis(HALF_DAY_MILLIS));
    }

    /** The same with another time. */
    Answer.@Nullable Rejected work(int invoices, Duration time) {
        Answer.Rejected refusal = null;
        for (int i = 0; i < invoices && refusal == null; i++) {
            refusal = draw() instanceof Answer.Rejected rejected ? rejected : null;
        }
        logMillis += time.toMillis();
        register();
        setBudget(budgetBytes);
        summaries.find(state.sequences().view(), wallMillis()).forEach(this::succeed);
        look();
        return refusal;
    }

    private Answer draw() {
        keys++;
        if (definition.numbering().needsDate()) {
            CounterChoice tenant = new CounterChoice("tenant-" + keys % 50, Days.of(date()));
            Answer answer =
                    apply(
                            new OnCounterCommand(
                                    tenant,
                                    false,
                                    new NextByNameCommand(ticket(), "public", NAME, 1, true)));
            if (answer instanceof Answer.Granted granted) {
                succeed(new OnCounterCommand(tenant, false, settle(granted.first())));
            }
            return answer;
        }
        String key = "invoice.code@3fa94c01be77:" + new UUID(0, keys);
        Answer answer = apply(new NumberForCommand(0, false, "public", NAME, key, false));
        if (definition.accounts() && !(answer instanceof Answer.Rejected)) {
            succeed(settle(state.sequenceInfos().get(0).lastValue()));
        }
        return answer;
    }

    private EndNumbersCommand settle(long number) {
        return new EndNumbersCommand(ticket(), "public", NAME, List.of(number), null);
    }

    private void look() {
        forecast =
                forecast.next(
                        List.of(state.memory().growth().apply(wallMillis())),
                        budgetBytes - state.memory().dataBytes(),
                        wallMillis());
    }

    /** Keeps only what a snapshot holds. */
    void restart() {
        state = GroupState.restore(state.snapshot());
        forecast = CapacityForecast.NONE;
        look();
    }

    CapacityForecast forecast() {
        return forecast;
    }

    double usedRatio() {
        return (double) state.memory().dataBytes() / budgetBytes;
    }

    List<Problem> problems() {
        Map<MemoryReport.Limit, Double> ratios = Map.of(MemoryReport.Limit.DATA, usedRatio());
        return Problem.of(
                new MemoryReport(0, budgetBytes, state.memory().usage(), ratios, List.of()),
                forecast);
    }
}
