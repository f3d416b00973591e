package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.sequences.commands.DueSummaries;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A sequencer group with the protected sequence {@code invoices}, in simulated time. It has series
 * and years, and summarizes after 30 days.
 */
public final class Invoicing {
    public static final String NAME = "invoices";
    public static final long DAY_MILLIS = 86_400_000;
    public static final LocalDate FIRST_DATE = LocalDate.of(2016, 1, 1);
    private static final long MONTH_SECONDS = 30 * 86_400;

    private final DueSummaries leader = new DueSummaries();
    private GroupState state;
    private long nowMillis = 1;
    private long registration;
    private long lastCallMillis;
    private long calls;
    private long logBytes;
    private long entries;

    /** Creates the sequence in a group that owns its slot. */
    public Invoicing(GroupState state, long budgetBytes) {
        this.state = state;
        nowMillis += state.logTimeMillis();
        apply(new SetClusterVersionCommand(ClusterVersion.CURRENT));
        setBudget(budgetBytes);
        Numbering numbering = new Numbering(true, Per.YEAR, 1, "", "INV-{YYYY}-{N}");
        SequenceDefinition definition =
                new SequenceDefinition(
                        DataType.BIGINT,
                        1,
                        1,
                        1,
                        Long.MAX_VALUE,
                        false,
                        1,
                        true,
                        MONTH_SECONDS,
                        true,
                        numbering,
                        false,
                        true,
                        MONTH_SECONDS,
                        false);
        assertThat(call(ticket -> Requests.createSequence(ticket, NAME, definition)))
                .isInstanceOf(Answer.Done.class);
    }

    public GroupState state() {
        return state;
    }

    /** Continues from a snapshot. */
    public void restart() {
        restart(state.snapshot());
    }

    public void restart(byte[] snapshot) {
        state = GroupState.restore(snapshot);
    }

    public void setBudget(long bytes) {
        apply(new SetBudgetCommand(2L << 30, bytes, 64 << 20, bytes));
    }

    public void pass(long millis) {
        nowMillis += millis;
    }

    public long wallMillis() {
        return FIRST_DATE.toEpochDay() * DAY_MILLIS + nowMillis;
    }

    /** Today, see {@link Days}. */
    public int today() {
        return Days.of(LocalDate.ofEpochDay(wallMillis() / DAY_MILLIS));
    }

    /** The size of all log entries so far. */
    public long logBytes() {
        return logBytes;
    }

    /** How many log entries there were so far. */
    public long entries() {
        return entries;
    }

    /** Applies one log entry. */
    public List<Answer> apply(List<Command> commands) {
        Batch batch = new Batch(nowMillis, wallMillis(), commands);
        entries++;
        logBytes += BatchCodec.encode(batch).length;
        return state.apply(batch);
    }

    public Answer apply(Command command) {
        return apply(List.of(command)).get(0);
    }

    /** Applies a client's command; the client registers again after a pause. */
    public Answer call(Function<Ticket, Command> command) {
        calls++;
        if (registration == 0 || nowMillis - lastCallMillis > 500_000) {
            // The time keeps the client's id apart from those in a snapshot of an earlier run.
            long client = 1_000 + nowMillis;
            registration = ((Answer.Registered) apply(Requests.register(client))).registration();
        }
        lastCallMillis = nowMillis;
        return apply(command.apply(new Ticket(registration, calls, calls)));
    }

    public static Command draw(String series, int day, String key) {
        return new CounterKeyCommand(
                new CounterChoice(series, day),
                true,
                new NumberForCommand(0, false, "public", NAME, key, false));
    }

    /** Settles the documents with these keys, or voids them if there is a reason. */
    public Answer end(List<EndDocumentsCommand.Document> documents, @Nullable String reason) {
        return call(
                ticket ->
                        new EndDocumentsCommand(
                                ticket,
                                "public",
                                NAME,
                                EndDocumentsCommand.By.KEY,
                                documents,
                                reason));
    }

    /** The commands that the leader would propose if its wall clock showed this time. */
    public List<SummarizeCommand> due(long asOfMillis) {
        return leader.find(state.sequences().view(), asOfMillis);
    }

    /** Summarizes what is due, and returns how many accounts that were. */
    public long summarize() {
        long summarized = 0;
        for (SummarizeCommand command : due(wallMillis())) {
            summarized += ((Answer.Created) apply(command)).count();
        }
        return summarized;
    }

    /** The accounts of one counter. */
    public List<Account> accounts(String series, int day) {
        long id = requireNonNull(state.sequenceInfo("public", NAME)).id();
        AccountList list = state.counters().accounts(id, new CounterChoice(series, day));
        List<Account> all = new ArrayList<>();
        requireNonNull(list)
                .between(Long.MIN_VALUE, Long.MAX_VALUE, false, false)
                .forEachRemaining(all::add);
        return all;
    }
}
