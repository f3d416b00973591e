package io.nextval.server.state;

import static io.nextval.server.state.Invoicing.NAME;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.sql.statement.AdvanceCounters;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Loads the summaries of a backup into a group whose memory budget is full, or nearly so. */
@Timeout(60)
final class SummaryBudgetTest {
    private static final String ACME = "acme";

    private final Invoicing group = new Invoicing(Requests.readyGroup(), 100 << 20);
    private final int day = group.today();

    @Test
    void aMillionNumbersFitIntoWhatIsLeftAndARefusalAddsNothing() {
        List<AdvanceCounters.Position> end =
                List.of(new AdvanceCounters.Position(ACME, day, 1_000_000, true));
        group.apply(Invoicing.draw(ACME, day, "first"));
        group.call(ticket -> new AdvanceCountersCommand(ticket, "public", NAME, end));
        List<AccountEntry> ranges =
                LongStream.range(0, 100)
                        .mapToObj(i -> range(i * 10_000 + 1, (i + 1) * 10_000))
                        .toList();
        int before = group.accounts(ACME, day).size();

        leave(100);
        assertThat(sqlStateOf(restore(ranges))).isEqualTo("54000");
        assertThat(group.accounts(ACME, day)).hasSize(before);

        leave(50_000);
        assertThat(restore(ranges)).isEqualTo(new Answer.Created(100));
        leave(0);
        assertThat(restore(ranges)).as("a repeated load").isEqualTo(new Answer.Created(0));
    }

    @Test
    void aRangeThatReplacesAccountsAndItsKeysNeedNoMemory() {
        for (int i = 1; i <= 10; i++) {
            group.apply(Invoicing.draw(ACME, day, "order " + i));
        }
        List<DumpedKeys> keys =
                IntStream.range(0, DumpedKeys.PARTS)
                        .boxed()
                        .flatMap(part -> group.state().dumpedKeys(part).stream())
                        .toList();
        assertThat(keys).isNotEmpty();

        leave(0);
        assertThat(restore(List.of(range(1, 10)))).isEqualTo(new Answer.Created(1));
        leave(0);
        for (DumpedKeys some : keys) {
            assertThat(
                            group.call(
                                    ticket ->
                                            new AddKeysCommand(
                                                    ticket, "public", NAME, some.packed())))
                    .isEqualTo(Answers.DONE);
        }
        assertThat(group.state().keyCount()).isZero();
    }

    private void leave(long bytes) {
        group.setBudget(group.state().memory().dataBytes() + bytes);
    }

    private AccountEntry range(long first, long last) {
        return AccountEntry.summarized(first, last, 1, 5, 5, new Summary(day, day, 1, 1L, ""));
    }

    /** The first refusal, or else how many entries all batches have added. */
    private Answer restore(List<AccountEntry> entries) {
        int added = 0;
        for (String packed :
                new AccountBatch(false, new CounterChoice(ACME, day), entries).pack()) {
            Answer answer =
                    group.call(
                            ticket -> new RestoreAccountsCommand(ticket, "public", NAME, packed));
            if (!(answer instanceof Answer.Created created)) {
                return answer;
            }
            added += created.count();
        }
        return new Answer.Created(added);
    }
}
