package io.nextval.server.state.memory;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.dropSequence;
import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;
import static io.nextval.server.state.Requests.register;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.memory.MemoryUsage.Kind;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** What a group refuses at its memory budget, and what it still does. */
@Timeout(60)
class MemoryBudgetTest {
    static final SequenceDefinition WITH_ACCOUNTS =
            TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true, 60, true);
    private static final long SIDE_BYTES = 64_000;
    private static final int KEYS = 100;

    private GroupState state = readyGroup();
    private long calls;

    @BeforeEach
    void fillTheBudget() {
        one(state, createSequence(ticket(), "plain", plain()));
        one(state, createSequence(ticket(), "invoices", WITH_ACCOUNTS));
        for (int i = 1; i <= KEYS; i++) {
            one(state, numberFor("invoices", "key " + i));
        }
        budget(state.memory().dataBytes());
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(call(1).registration(), calls, calls);
    }

    private void budget(long dataBytes) {
        one(state, new SetBudgetCommand(1, dataBytes, SIDE_BYTES, dataBytes));
    }

    private static Command numberFor(String sequence, String key) {
        return new NumberForCommand(0, false, "public", sequence, key, false);
    }

    private Answer end(long number, @Nullable String reason) {
        return one(
                state,
                new EndNumbersCommand(ticket(), "public", "invoices", List.of(number), reason));
    }

    @Test
    void refusesWhatWouldGrowTheDataAndChangesNothing() {
        List<SequenceInfo> before = state.sequenceInfos();
        List<Command> growing =
                List.of(
                        numberFor("plain", "new"),
                        numberFor("invoices", "new"),
                        next(ticket(), "invoices", 1),
                        createSequence(ticket(), "other", plain()),
                        new CommentSequenceCommand(ticket(), "public", "plain", "text"),
                        new GrantOnSequenceCommand(
                                ticket(), "public", "plain", false, Privileges.USAGE, List.of(7L)));
        for (Command command : growing) {
            Answer answer = one(state, command);
            assertThat(sqlStateOf(answer)).isEqualTo("54000");
            assertThat(messageOf(answer)).contains("memory budget");
        }
        assertThat(state.sequenceInfos()).isEqualTo(before);
        assertThat(state.memory().dataBytes()).isEqualTo(state.memory().budget().dataBytes());
    }

    @Test
    void dataFarAboveTheBudgetStaysAndServes() {
        budget(0);
        state = GroupState.restore(state.snapshot());

        assertThat(one(state, numberFor("invoices", "key 7")))
                .isInstanceOfSatisfying(
                        Answer.Granted.class, g -> assertThat(g.first()).isEqualTo(7));
        Answer.Registered client = (Answer.Registered) one(state, register(99));
        assertThat(one(state, next(new Ticket(client.registration(), 1, 1), "plain", 1)))
                .isInstanceOf(Answer.Granted.class);
        assertThat(end(1, null)).isInstanceOf(Answer.Granted.class);
        assertThat(end(2, "customer cancelled")).isInstanceOf(Answer.Granted.class);
        assertThat(one(state, new ForgetNumbersCommand(ticket(), "public", "invoices", 2)))
                .isInstanceOf(Answer.Granted.class);
        assertThat(one(state, dropSequence(ticket(), "invoices"))).isInstanceOf(Answer.Done.class);
        assertThat(state.memory().usage().bytes(Kind.ACCOUNTS)).isZero();
    }

    @Test
    void longReasonsUseAReserveAndShortOnesAlwaysFit() {
        String reason = "r".repeat(1_000);
        long number = 1;
        while (end(number, reason) instanceof Answer.Granted) {
            number++;
        }
        assertThat(number).isEqualTo(9);
        assertThat(messageOf(end(number, reason))).contains("long reason");
        assertThat(end(1, reason)).as("said before").isInstanceOf(Answer.Granted.class);
        long full = state.memory().dataBytes();
        for (; number <= KEYS; number++) {
            assertThat(end(number, "r".repeat(HeapBytes.PREPAID_REASON)))
                    .isInstanceOf(Answer.Granted.class);
        }
        assertThat(state.memory().dataBytes()).isEqualTo(full);
    }

    @Test
    void settingABudgetSweepsExpiredKeys() {
        one(state, 100_000, new SetBudgetCommand(1, state.memory().dataBytes(), SIDE_BYTES, 0));

        assertThat(state.keyCount()).isZero();
        assertThat(one(state, numberFor("invoices", "new"))).isInstanceOf(Answer.Granted.class);
    }

    @Test
    void clientsAndDroppedNamesStayWithinTheirShares() {
        budget(1 << 20);
        one(state, new RememberDropsCommand());
        for (int i = 0; i < 200; i++) {
            one(state, createSequence(ticket(), "s" + i, plain()));
            one(state, next(ticket(), "s" + i, 1));
            one(state, dropSequence(ticket(), "s" + i));
            one(state, register(100 + i));
        }
        MemoryBudget budget = state.memory().budget();
        assertThat(sqlStateOf(one(state, register(999)))).isEqualTo("53300");
        assertThat(state.size().clients()).isEqualTo(budget.clientsMax());
        assertThat(state.memory().usage().bytes(Kind.DROPPED))
                .isBetween(budget.droppedBytesMax() - 300, budget.droppedBytesMax());
    }

    @Test
    void namesTheLargestSequenceWithItsKeysAndAccounts() {
        List<SequenceMemory> largest = state.memory().largest(2).get();

        assertThat(largest)
                .extracting(found -> found.sequence().name())
                .containsExactly("invoices", "plain");
        assertThat(largest.get(0).bytes() + largest.get(1).bytes())
                .isEqualTo(state.memory().dataBytes());
    }

    @Test
    void onlyAStateWithABudgetNeedsSnapshotVersionNine() {
        assertThat(SnapshotWriter.versionOf(readyGroup())).isLessThan(SnapshotFormat.WITH_BUDGET);
        assertThat(SnapshotWriter.versionOf(state)).isEqualTo(SnapshotFormat.WITH_BUDGET);
    }
}
