package io.nextval.server.state;

import static io.nextval.server.state.Requests.MAX;
import static io.nextval.server.state.Requests.MIN;
import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** The commands by which a leader takes a block of an ordered sequence, and returns its rest. */
@Timeout(60)
final class LeaderBlockTest {
    private static final SequenceDefinition ORDERED = ordered(1, 1, 1, MAX, false, 1_000);

    private GroupState state = Requests.readyGroup();
    private long calls;

    @Test
    void aTakeMovesThePositionAndCountsInTheRecentDraws() {
        begin(ORDERED);
        long epoch = info().epoch();

        assertThat(one(state, new TakeBlockCommand(info().id(), 32, 0)))
                .isEqualTo(new Answer.Granted(info().id(), 2, 32, 1, null));

        assertThat(info().lastValue()).isEqualTo(33);
        assertThat(info().epoch()).isEqualTo(epoch);
        assertThat(info().drawnLastHour()).isEqualTo(33);
        restart();
        assertThat(next()).isEqualTo(34);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "what the leader wants, 1, 1, 1, 9223372036854775807, 1000, 32, 32",
        "the cache, 1, 1, 1, 9223372036854775807, 1000, 1001, 1000",
        "nothing wanted, 1, 1, 1, 9223372036854775807, 1000, 0, 0",
        "a negative count, 1, 1, 1, 9223372036854775807, 1000, -1, 0",
        "a thousandth, 1, 1, 1, 5001, 1000, 1000, 5",
        "just under a thousandth, 1, 1, 1, 5000, 1000, 1000, 4",
        "a thousandth of the steps, 1, 10, 1, 50001, 1000, 1000, 5",
        "a descending thousandth, -1, -10, -50001, -1, 1000, 1000, 5",
        "999 values left, 1, 1, 1, 1000, 1000, 1000, 0",
        "the distance, 1, 1, 1, 9223372036854775807, 5000000, 5000000, 1000000",
        "the distance in steps, 1, 3000, 1, 9223372036854775807, 1000, 1000, 333",
        "a descending distance, -1, -3000, -9223372036854775808, -1, 1000, 1000, 333",
        "a step beyond the distance, 1, 1000001, 1, 9223372036854775807, 1000, 1000, 0",
        "the least step, 0, -9223372036854775808, -9223372036854775808, 0, 1000, 1000, 0",
        "64 bits ahead, -9223372036854775808, 1, -9223372036854775808, 9223372036854775807, 1000, 1000, 1000",
        "64 bits below, 9223372036854775807, -1, -9223372036854775808, 9223372036854775807, 1000, 1000, 1000",
        "near the top, 9223372036854772807, 1, -9223372036854775808, 9223372036854775807, 1000, 1000, 3",
        "near the bottom, -9223372036854772808, -1, -9223372036854775808, 9223372036854775807, 1000, 1000, 3",
    })
    void aBlockEndsAtItsNearestLimitAndCanBeReturnedWhole(
            String limit,
            long start,
            long increment,
            long min,
            long max,
            long cache,
            long wanted,
            long expected) {
        begin(ordered(start, increment, min, max, false, cache));

        assertThat(take(wanted)).as(limit).isEqualTo(expected);
        assertThat(info().lastValue()).isEqualTo(start + expected * increment);

        one(state, returnOf(expected));
        assertThat(info().lastValue()).isEqualTo(start);
    }

    @Test
    void aBlockNeverWraps() {
        begin(ordered(9_995, 1, 1, 10_000, true, 100));

        take(100);

        assertThat(next()).isEqualTo(9_996);
        one(state, Requests.next(ticket(), "s", 4));
        assertThat(take(100)).isZero();
        assertThat(next()).isEqualTo(1);
        assertThat(take(100)).isEqualTo(9);
    }

    @Test
    void aBlockFollowsAnIssuedValue() {
        upgrade();
        create(ORDERED);
        assertThat(take(32)).isZero();
        assertThat(next()).isEqualTo(1);

        one(state, new SetValueCommand(ticket(), "public", "s", 70, false));
        assertThat(take(32)).isZero();
        assertThat(next()).isEqualTo(70);
    }

    @Test
    void aLockedSequenceGivesNoBlock() {
        begin(ORDERED);
        one(state, new PrepareTaskCommand(1, List.of(new Target("public", "s")), List.of(), 0));
        assertThat(take(32)).isZero();

        one(state, new FinishTaskCommand(1, false));
        assertThat(take(32)).isEqualTo(32);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFrozenSequenceGivesNoBlock(boolean rename) {
        begin(ORDERED);
        int slot = Slots.of("public", "s");
        Task.Transfer transfer =
                rename
                        ? new Task.RenameSequence(
                                new Target("public", "s"),
                                new Target("public", "t"),
                                0,
                                false,
                                false)
                        : new Task.MoveSlots(slot, slot, 1, 2);
        one(state, new FreezeCommand(1, transfer, 0));
        assertThat(take(32)).isZero();

        one(state, new FinishTaskCommand(1, false));
        assertThat(take(32)).isEqualTo(32);
    }

    @Test
    void aLoadingSequenceGivesNoBlock() {
        begin(ORDERED);
        alter(SequenceOptions.NONE.withLoading(true));
        assertThat(take(32)).isZero();

        alter(SequenceOptions.NONE.withLoading(false));
        assertThat(take(32)).isEqualTo(32);
    }

    @Test
    void aDamagedSequenceGivesNoBlock() {
        // Release 0.2.0 kept the keys of a reversed sequence, whose numbers then lie ahead.
        create(Requests.bounded(1, 1, MIN, MAX, false));
        for (String key : List.of("a", "b")) {
            one(state, new NumberForCommand(0, false, "public", "s", key, false));
        }
        alter(SequenceOptions.builder().increment(-1L).build());
        upgrade();
        alter(SequenceOptions.builder().cache(1_000L).ordered(true).build());
        assertThat(info().isDamaged()).isTrue();
        assertThat(info().definition().leaderBlocks()).isTrue();

        assertThat(take(32)).isZero();

        one(state, new SetValueCommand(ticket(), "public", "s", 1, true));
        assertThat(take(32)).isEqualTo(32);
    }

    @Test
    void aSequenceWithAccountsGivesNoBlock() {
        begin(TestDefinitions.of(DataType.BIGINT, 1, 1, 1, MAX, false, 1_000, true, 60, true));

        take(32);

        assertThat(next()).isEqualTo(2);
    }

    @Test
    void aStoredStrictSequenceWithCacheAndOrderGivesNoBlock() {
        one(state, new SetClusterVersionCommand(ClusterVersion.V0_5));
        create(ORDERED);
        assertThat(next()).isEqualTo(1);
        upgrade();
        restart();

        take(32);

        assertThat(next()).isEqualTo(2);
    }

    @Test
    void aCachedOrDroppedSequenceGivesNoBlock() {
        begin(Requests.cached());
        long id = info().id();
        assertThat(take(32)).isZero();

        one(state, Requests.dropSequence(ticket(), "s"));
        assertThat(one(state, new TakeBlockCommand(id, 32, 0))).isEqualTo(Answers.DONE);
        assertThat(one(state, new ReturnBlockCommand(id, 0, 1, 1))).isEqualTo(Answers.DONE);
    }

    @Test
    void blocksNeedNoMemory() {
        begin(ORDERED);
        long used = state.sequences().dataBytes();
        one(state, new SetBudgetCommand(1, used, 1 << 20, 3 * used));
        assertThat(one(state, Requests.createSequence(ticket(), "more", ORDERED)))
                .isInstanceOf(Answer.Rejected.class);

        assertThat(take(32)).isEqualTo(32);
        one(state, returnOf(30));

        assertThat(state.sequences().dataBytes()).isEqualTo(used);
        assertThat(next()).isEqualTo(4);
    }

    @Test
    void aReturnContinuesAfterTheLastIssuedValue() {
        begin(ordered(1, 10, 1, MAX, false, 1_000));
        take(32);
        restart();

        // The leader has issued 11 and 21.
        one(state, returnOf(30));

        assertThat(next()).isEqualTo(31);
    }

    @Test
    void aReturnKeepsTheEpoch() {
        begin(ORDERED);
        take(32);
        long epoch = info().epoch();

        one(state, returnOf(30));

        assertThat(info().lastValue()).isEqualTo(3);
        assertThat(info().epoch()).isEqualTo(epoch);
    }

    @Test
    void aReturnSubtractsFromTheRecentDrawsAlsoInTheNextHour() {
        begin(ORDERED);
        take(1_000);
        one(state, returnOf(990));
        assertThat(info().drawnLastHour()).isEqualTo(11);

        take(1_000);
        one(state, 3_600_000, returnOf(991));
        assertThat(info().drawnLastHour()).isEqualTo(20);
        assertThat(info().drawnLastDay()).isEqualTo(20);
    }

    @Test
    void aReturnAfterALaterDrawHasNoEffect() {
        begin(ORDERED);
        take(32);
        ReturnBlockCommand late = returnOf(30);
        assertThat(next()).isEqualTo(34);

        one(state, late);

        assertThat(next()).isEqualTo(35);
    }

    @Test
    void aReturnOfAnEarlierEpochHasNoEffectAtTheSamePosition() {
        begin(ORDERED);
        take(32);
        ReturnBlockCommand late = returnOf(30);
        one(state, new SetValueCommand(ticket(), "public", "s", late.end(), true));

        one(state, late);

        assertThat(next()).isEqualTo(34);
    }

    @ParameterizedTest
    @ValueSource(longs = {MIN, -1, 0, 33, MAX})
    void aReturnOfAnImpossibleCountHasNoEffect(long unused) {
        begin(ORDERED);
        take(32);

        one(state, returnOf(unused));

        assertThat(next()).isEqualTo(34);
    }

    private static SequenceDefinition ordered(
            long start, long increment, long min, long max, boolean cycle, long cache) {
        return TestDefinitions.of(DataType.BIGINT, start, increment, min, max, cycle, cache, true);
    }

    /** Creates the sequence in an upgraded group, and draws its first value. */
    private void begin(SequenceDefinition definition) {
        upgrade();
        create(definition);
        assertThat(one(state, Requests.next(ticket(), "s", 1)))
                .isInstanceOfAny(Answer.Granted.class, Answer.Reserved.class);
    }

    private void upgrade() {
        one(state, new RememberDropsCommand());
        one(state, new SetClusterVersionCommand(ClusterVersion.V0_10));
    }

    private void create(SequenceDefinition definition) {
        assertThat(one(state, Requests.createSequence(ticket(), "s", definition)))
                .isInstanceOf(Answer.Done.class);
    }

    private void alter(SequenceOptions options) {
        var alter = new AlterSequenceCommand(ticket(), "public", "s", false, options, false, null);
        assertThat(one(state, alter)).isInstanceOf(Answer.Done.class);
    }

    private void restart() {
        state = GroupState.restore(state.snapshot());
    }

    /** Returns the count of the block's values. Without a block, the position must stay. */
    private long take(long wanted) {
        long before = info().lastValue();
        Answer answer = one(state, new TakeBlockCommand(info().id(), wanted, 0));
        if (answer instanceof Answer.Granted block) {
            return block.count();
        }
        assertThat(answer).isEqualTo(Answers.DONE);
        assertThat(info().lastValue()).isEqualTo(before);
        return 0;
    }

    /** The return of a block that ends at the current position. */
    private ReturnBlockCommand returnOf(long unused) {
        return new ReturnBlockCommand(info().id(), info().epoch(), info().lastValue(), unused);
    }

    private long next() {
        Answer answer = one(state, Requests.next(ticket(), "s", 1));
        assertThat(answer).isInstanceOf(Answer.Granted.class);
        return ((Answer.Granted) answer).first();
    }

    private SequenceInfo info() {
        return requireNonNull(state.sequenceInfo("public", "s"));
    }

    private Ticket ticket() {
        return Requests.call(++calls);
    }
}
