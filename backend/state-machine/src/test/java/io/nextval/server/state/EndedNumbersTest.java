package io.nextval.server.state;

import static io.nextval.server.state.Requests.MAX;
import static io.nextval.server.state.Requests.as;
import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** Settling, voiding and forgetting the numbers of a sequence with accounts. */
@Timeout(60)
class EndedNumbersTest {
    private static final String NAME = "invoices";

    private final GroupState state = readyGroup();
    private long calls;

    private static SequenceDefinition accounts(long start, long increment, long min, long max) {
        return TestDefinitions.of(
                DataType.BIGINT,
                start,
                increment,
                min,
                max,
                false,
                1,
                true,
                SequenceDefinition.KEEP_KEYS_SECONDS,
                true);
    }

    private void create() {
        create(accounts(1, 1, 1, MAX));
    }

    private void create(SequenceDefinition definition) {
        assertThat(one(state, createSequence(call(++calls), NAME, definition)))
                .isInstanceOf(Answer.Done.class);
    }

    private void draw(int count) {
        assertThat(one(state, next(call(++calls), NAME, count))).isInstanceOf(Answer.Granted.class);
    }

    private Command end(@Nullable String reason, Long... numbers) {
        return new EndNumbersCommand(call(++calls), "public", NAME, List.of(numbers), reason);
    }

    private Answer settle(Long... numbers) {
        return one(state, end(null, numbers));
    }

    private Answer makeVoid(String reason, Long... numbers) {
        return one(state, end(reason, numbers));
    }

    private @Nullable Long settled() {
        SequenceInfo info = state.sequenceInfo("public", NAME);
        AccountList accounts =
                info == null ? null : state.counters().accounts(info.id(), CounterChoice.NONE);
        return accounts == null ? null : accounts.settled();
    }

    private static long count(Answer answer) {
        return ((Answer.Granted) answer).first();
    }

    private Answer alter(SequenceOptions options, boolean restart, @Nullable Long with) {
        return one(
                state,
                new AlterSequenceCommand(
                        call(++calls), "public", NAME, false, options, restart, with));
    }

    private static SequenceOptions keepingAccounts(boolean keep) {
        return SequenceOptions.builder().accounts(keep).build();
    }

    @Test
    void settledMovesOnWhenTheFirstOpenNumberEnds() {
        create();
        assertThat(settled()).isNull();
        draw(5);
        assertThat(settled()).isNull();
        assertThat(count(settle(2L, 3L))).isEqualTo(2);
        assertThat(settled()).isNull();
        assertThat(count(makeVoid("customer cancelled", 1L))).isEqualTo(1);
        assertThat(settled()).isEqualTo(3);
        assertThat(count(settle(5L, 4L))).isEqualTo(2);
        assertThat(settled()).isEqualTo(5);
        draw(1);
        assertThat(settled()).isEqualTo(5);
    }

    @Test
    void aRetryGetsTheFirstAnswerAndSettlingAgainChangesNothing() {
        create();
        draw(1);
        Command settle = end(null, 1L);
        assertThat(count(one(state, settle))).isEqualTo(1);
        assertThat(count(one(state, settle))).isEqualTo(1);
        assertThat(count(settle(1L, 1L))).isZero();
    }

    @Test
    void contradictionsAreRefusedAndNothingIsDone() {
        create();
        draw(3);
        settle(1L);
        makeVoid("customer cancelled", 2L);
        assertThat(messageOf(makeVoid("too late", 3L, 1L)))
                .isEqualTo("number 1 of sequence \"invoices\" is settled");
        assertThat(messageOf(settle(3L, 2L)))
                .isEqualTo("number 2 of sequence \"invoices\" is void");
        assertThat(sqlStateOf(makeVoid("another reason", 2L))).isEqualTo("55000");
        assertThat(messageOf(settle(3L, 4L)))
                .isEqualTo("number 4 was not drawn from sequence \"invoices\"");
        assertThat(settled()).isEqualTo(2);
        assertThat(count(settle(3L))).isEqualTo(1);
    }

    @Test
    void settlingNeedsTheDrawPrivilegeAndForgettingNeedsOwnership() {
        create();
        draw(2);
        assertThat(sqlStateOf(one(state, as(5, end(null, 1L))))).isEqualTo("42501");
        assertThat(count(settle(1L, 2L))).isEqualTo(2);
        Command forget = new ForgetNumbersCommand(call(++calls), "public", NAME, 1);
        assertThat(sqlStateOf(one(state, as(5, forget)))).isEqualTo("42501");
    }

    @Test
    void noNumberGetsTwoAccounts() {
        create();
        draw(10);
        assertThat(messageOf(setValue(9, true))).contains("can not go back: 10 was drawn");
        assertThat(sqlStateOf(setValue(10, false))).isEqualTo("55000");
        assertThat(sqlStateOf(alter(SequenceOptions.NONE, true, null))).isEqualTo("55000");
        assertThat(sqlStateOf(alter(downwards(), false, null))).isEqualTo("55000");
        assertThat(setValue(10, true)).isInstanceOf(Answer.Granted.class);
        assertThat(alter(SequenceOptions.NONE, true, 100L)).isInstanceOf(Answer.Done.class);
        draw(1);
        settle(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
        assertThat(settled()).isEqualTo(10);
        settle(100L);
        assertThat(settled()).isEqualTo(100);
    }

    private Answer setValue(long value, boolean called) {
        return one(state, new SetValueCommand(call(++calls), "public", NAME, value, called));
    }

    private static SequenceOptions downwards() {
        return SequenceOptions.builder().increment(-1L).build();
    }

    @Test
    void aDescendingSequenceIsSettledToTheEndOfItsRange() {
        create(accounts(Long.MIN_VALUE + 2, -1, Long.MIN_VALUE, MAX));
        draw(3);
        settle(Long.MIN_VALUE + 2, Long.MIN_VALUE + 1);
        assertThat(settled()).isEqualTo(Long.MIN_VALUE + 1);
        settle(Long.MIN_VALUE);
        assertThat(settled()).isEqualTo(Long.MIN_VALUE);
    }

    @Test
    void alterSequenceEnablesAndDisablesAccounts() {
        create(plain());
        draw(3);
        assertThat(messageOf(settle(1L))).contains("keeps no accounts");
        assertThat(alter(keepingAccounts(true), false, null)).isInstanceOf(Answer.Done.class);
        draw(2);
        assertThat(sqlStateOf(settle(3L))).isEqualTo("22023");
        settle(4L, 5L);
        assertThat(settled()).isEqualTo(5);
        long kept = state.sequences().accountBook().bytes();
        assertThat(kept).isEqualTo(2 * 16);
        assertThat(alter(keepingAccounts(false), true, 1L)).isInstanceOf(Answer.Done.class);
        assertThat(state.sequences().accountBook().bytes()).isZero();
        assertThat(sqlStateOf(settle(4L))).isEqualTo("55000");
    }

    @Test
    void forgottenNumbersStaySettled() {
        create();
        draw(1_500);
        for (long number = 1; number <= 1_200; number++) {
            settle(number);
        }
        Answer tooMuch = forget(1_201);
        assertThat(messageOf(tooMuch)).contains("number 1201").contains("still open");
        assertThat(count(forget(1_199))).isEqualTo(1_199);
        assertThat(settled()).isEqualTo(1_200);
        assertThat(messageOf(settle(7L))).contains("was forgotten");
        assertThat(count(settle(1_200L))).isZero();
        assertThat(count(forget(1_200))).isEqualTo(1);
        assertThat(settled()).isEqualTo(1_200);
        assertThat(sqlStateOf(setValue(1, true))).isEqualTo("55000");
    }

    private Answer forget(long upTo) {
        return one(state, new ForgetNumbersCommand(call(++calls), "public", NAME, upTo));
    }

    @Test
    void aDroppedSequenceLeavesNoAccounts() {
        create();
        draw(700);
        assertThat(state.sequences().accountBook().bytes()).isEqualTo(700 * 16);
        one(state, Requests.dropSequence(call(++calls), NAME));
        assertThat(state.sequences().accountBook().bytes()).isZero();
    }

    /** Forgetting accounts frees capacity. */
    @Test
    @Tag("thorough")
    void drawsAreRefusedWhenAccountsReachTheGroupLimit() {
        create();
        long room = StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX / 16;
        for (long drawn = 0; drawn < room; drawn += StateLimits.ACCOUNTS_PER_DRAW_MAX) {
            long count = Math.min(StateLimits.ACCOUNTS_PER_DRAW_MAX, room - drawn);
            assertThat(one(state, drawing(count))).isInstanceOf(Answer.Granted.class);
        }
        assertThat(sqlStateOf(one(state, drawing(1)))).isEqualTo("54000");

        settle(1L);
        one(state, new ForgetNumbersCommand(call(++calls), "public", NAME, 1));
        assertThat(count(one(state, drawing(1)))).isEqualTo(room + 1);
        assertThat(sqlStateOf(one(state, drawing(1)))).isEqualTo("54000");
    }

    /** A log of release 0.4.0 keeps its refusals, also if a newer node replays it. */
    @Test
    @Tag("thorough")
    void theFixedLimitEndsAtTheEntryWithTheClusterVersionAndNotBefore() {
        create();
        one(state, new SetClusterVersionCommand(ClusterVersion.V0_4));
        one(state, new SetBudgetCommand(4L << 30, 1_600L << 20, 1 << 20, 1_600L << 20));
        long drawn = 0;
        Answer answer = one(state, drawing(StateLimits.ACCOUNTS_PER_DRAW_MAX));
        while (answer instanceof Answer.Granted) {
            drawn += StateLimits.ACCOUNTS_PER_DRAW_MAX;
            answer = one(state, drawing(StateLimits.ACCOUNTS_PER_DRAW_MAX));
        }
        // 8/9 of 256 MiB, at 48 bytes for an open number.
        assertThat(drawn).isEqualTo(4_900_000);
        assertThat(messageOf(answer)).contains("default quota");

        one(state, new SetClusterVersionCommand(ClusterVersion.V0_5));
        for (;
                drawn * 48 < 2 * StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX;
                drawn += StateLimits.ACCOUNTS_PER_DRAW_MAX) {
            assertThat(one(state, drawing(StateLimits.ACCOUNTS_PER_DRAW_MAX)))
                    .isInstanceOf(Answer.Granted.class);
        }
        assertThat(GroupState.restore(state.snapshot()).memory().usage())
                .isEqualTo(state.memory().usage());
    }

    private Command drawing(long count) {
        return next(new Ticket(Requests.CLIENT, ++calls, calls), NAME, count);
    }

    @Test
    void tooManyNumbersAtOnceAreRefusedAndNoneIsDrawn() {
        create();
        assertThat(sqlStateOf(one(state, next(call(++calls), NAME, 100_001)))).isEqualTo("54000");
        draw(100_000);
        draw(1);
        assertThat(messageOf(settle(100_002L))).contains("was not drawn");
    }
}
