package io.nextval.server.consensus.proposal;

import static io.nextval.server.consensus.proposal.ScriptedLeader.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Caller;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** When a leader opens, closes and returns its blocks, judged by the numbers that callers get. */
@Timeout(60)
class LeaderBlocksTest {
    private static final long USER = 7;

    private final ScriptedLeader leader = new ScriptedLeader();
    private long userCalls;

    /** The next draw of {@code s} gets 2 through the log, and takes the block from 3 to 34. */
    @BeforeEach
    void drawTheFirstNumber() {
        leader.create("s", 1_000);
        assertThat(leader.next("s")).isEqualTo(1);
    }

    /** Leaves 4 to 34 in the block. */
    private void openBlock() {
        assertThat(List.of(leader.next("s"), leader.next("s"))).containsExactly(2L, 3L);
        assertThat(leader.lastValue("s")).isEqualTo(34);
    }

    @Test
    void aBlockIssuesNothingBeforeItsTakeIsCommitted() {
        var taking = leader.draw("s");
        leader.formEntries();
        var early = leader.draw("s");

        leader.depose(false);
        leader.formEntries();
        Answer.Granted ofSuccessor = leader.drawAtSuccessor("s", 2);

        List<Long> issued = new ArrayList<>(List.of(ofSuccessor.first(), ofSuccessor.first() + 1));
        for (CompletableFuture<Answer> draw : List.of(taking, early)) {
            if (!draw.isCompletedExceptionally()) {
                issued.add(number(draw));
            }
        }
        assertThat(issued).doesNotHaveDuplicates().containsExactly(2L, 3L);
    }

    @Test
    void aBlockClosesBeforeAFollowerCanShowTheEffectOfACommand() {
        openBlock();
        var unused = leader.offer(setval(100));
        leader.formEntries();
        assertThat(leader.lastValueOnAFasterFollower("s")).isEqualTo(100);

        assertThat(leader.next("s")).as("the number after a read of 100").isEqualTo(101);
    }

    /** The replicated position is past that value already, so the state alone would not change. */
    @Test
    void anAdvanceToAValueInsideTheBlockSkipsTheValuesBeforeIt() {
        openBlock();

        leader.run(new AdvanceCommand(leader.ticket(), "public", "s", 10, "import"));

        assertThat(leader.next("s")).as("the number after an advance to 10").isEqualTo(11);
    }

    @Test
    void aDrawThatExceedsTheBlockContinuesWithoutAGap() {
        openBlock();

        var large = leader.draw(Requests.next(leader.ticket(), "s", 50), Caller.ANYBODY);
        leader.commitAll();

        assertThat(number(large)).isEqualTo(4);
        assertThat(leader.next("s")).isEqualTo(54);
    }

    @Test
    void aSequenceThatIsDroppedAndCreatedAgainBeginsAtItsStart() {
        openBlock();

        leader.run(Requests.dropSequence(leader.ticket(), "s"));
        leader.create("s", 1_000);

        assertThat(leader.next("s")).isEqualTo(1);
        openBlock();
    }

    @Test
    void aCommandWithoutATargetClosesAllBlocks() {
        openBlock();

        leader.run(new PrepareTaskCommand(1, List.of(target("s")), List.of(), 0));
        leader.run(new FinishTaskCommand(1, true));
        var draw = leader.draw("s");
        leader.commitAll();

        assertThat(draw.join())
                .as("a draw after a cross-group DROP")
                .isInstanceOf(Answer.Rejected.class);
    }

    @Test
    void aCommandWaitsForTheTakeInFlightSoThatItCanCloseTheBlock() {
        var taking = leader.draw("s");
        leader.formEntries();

        leader.run(setval(100));

        assertThat(number(taking)).isEqualTo(2);
        assertThat(leader.next("s")).as("the number after setval(100)").isEqualTo(101);
    }

    @Test
    void aReadThatSharesItsEntryWithADrawSeesTheLastIssuedNumber() {
        var draw = leader.draw("s");
        var barrier = leader.offer(barrier("s"));

        leader.commit();

        assertThat(barrier).isCompleted();
        assertThat(leader.lastValue("s")).as("the value that is read").isEqualTo(number(draw));
    }

    @Test
    void aReadOfAllSequencesAfterACrossGroupStepSeesTheLastIssuedNumber() {
        var unused = leader.offer(new FinishTaskCommand(1, false));
        var barrier = leader.offer(new BarrierCommand(0, 0));
        var draw = leader.draw("s");

        leader.commit();

        assertThat(barrier).isCompleted();
        assertThat(leader.lastValue("s")).as("the value that is read").isEqualTo(number(draw));
    }

    @Test
    void commandsAboutOtherSequencesLeaveABlockOpen() {
        openBlock();

        leader.create("other", 1_000);
        leader.next("other");
        leader.run(barrier("other"));
        leader.run(new BarrierCommand(0, 0, List.of()));
        leader.run(Requests.register(2));

        assertThat(leader.draw("s")).as("a draw that needs no entry").isCompleted();
        leader.run(barrier("s"));
        assertThat(leader.lastValue("s")).isEqualTo(4);
    }

    @Test
    void aBlockServesAUserOnlyBetweenGrantAndRevoke() {
        openBlock();
        assertThat(drawAsUser()).as("a draw without USAGE").isInstanceOf(Answer.Rejected.class);

        leader.run(usage(false));
        assertThat(leader.next("s")).isEqualTo(4);
        assertThat(drawAsUser()).hasFieldOrPropertyWithValue("first", 5L);
        assertThat(leader.lastValue("s")).as("the end of the block").isEqualTo(36);

        leader.run(usage(true));
        assertThat(leader.next("s")).isEqualTo(6);
        assertThat(drawAsUser()).as("a draw after REVOKE").isInstanceOf(Answer.Rejected.class);
    }

    /** The successor's draws end where the block did, so a second return would match. */
    @Test
    void aReturnWithAnUnknownOutcomeIsNotRepeated() {
        openBlock();
        var unused = leader.offer(barrier("s"));
        leader.formEntries();

        leader.depose(true);
        assertThat(leader.drawAtSuccessor("s", 31).first()).isEqualTo(4);
        leader.reelect();

        assertThat(leader.next("s")).as("the number after 4 to 34").isEqualTo(35);
    }

    @Test
    void anEntryWithAReturnIsNotAppendedInALaterTerm() {
        openBlock();
        var unused = leader.offer(barrier("s"));
        leader.formEntries();

        long readAtSuccessor = leader.lastValue("s");
        leader.reelect();
        leader.commitAll();

        assertThat(leader.next("s"))
                .as("the number after a read of %d", readAtSuccessor)
                .isEqualTo(readAtSuccessor + 1);
    }

    @Test
    void aSuspendedLeaderTakesNoBlock() {
        openBlock();

        assertThat(leader.blocks().suspend()).isTrue();
        leader.run(new BarrierCommand(0, 0));
        assertThat(leader.next("s")).isEqualTo(4);
        assertThat(leader.lastValue("s")).isEqualTo(4);

        leader.blocks().resume();
        assertThat(nextBlockSize()).isEqualTo(32);
    }

    @Test
    void blocksDoubleUpToTheCacheAndEachReturnHalvesThem() {
        List<Long> sizes = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            sizes.add(nextBlockSize());
        }
        for (int i = 0; i < 6; i++) {
            leader.run(barrier("s"));
            sizes.add(nextBlockSize());
        }

        assertThat(sizes)
                .containsExactly(
                        32L, 64L, 128L, 256L, 512L, 1_000L, 1_000L, 500L, 250L, 125L, 62L, 32L,
                        32L);
    }

    @Test
    void aBlockIsNoLargerThanASmallCache() {
        leader.create("small", 5);

        for (long expected = 1; expected <= 20; expected++) {
            assertThat(leader.next("small")).isEqualTo(expected);
            assertThat(leader.lastValue("small")).isBetween(expected, expected + 5);
        }
    }

    @Test
    void aBlockIsReturnedAfterAWholePeriodWithoutADraw() {
        openBlock();
        sweep();
        assertThat(leader.next("s")).isEqualTo(4);
        sweep();
        assertThat(leader.lastValue("s")).isEqualTo(34);

        sweep();
        assertThat(leader.lastValue("s")).isEqualTo(4);

        sweep();
        assertThat(leader.next("s")).isEqualTo(5);
        assertThat(leader.lastValue("s")).as("a forgotten sequence takes no block").isEqualTo(5);
    }

    @Test
    void sequencesBeyondTheLimitUseTheLogUntilIdleOnesAreForgotten() {
        List<String> names = openAllBlocks();
        leader.create("late", 1_000);
        assertThat(List.of(leader.next("late"), leader.next("late"))).containsExactly(1L, 2L);
        assertThat(leader.lastValue("late")).isEqualTo(2);

        sweep();
        sweep();
        assertThat(names).allSatisfy(name -> assertThat(leader.lastValue(name)).isEqualTo(2));
        sweep();

        assertThat(List.of(leader.next("late"), leader.next("late"))).containsExactly(3L, 4L);
        assertThat(leader.lastValue("late")).isEqualTo(36);
    }

    @Test
    void aFullEntryWithTheReturnsOfAllBlocksStaysBelowOneMegabyte() {
        List<String> names = openAllBlocks();

        var barrier = leader.offer(new BarrierCommand(0, 0));
        String longest = "x".repeat(255);
        for (int i = 0; i < 2_000; i++) {
            var unused =
                    leader.offer(new NextByNameCommand(leader.ticket(), longest, longest, 1, true));
        }
        leader.commit();

        assertThat(barrier).isCompleted();
        assertThat(names).allSatisfy(name -> assertThat(leader.lastValue(name)).isEqualTo(2));
        assertThat(leader.entryBytesMax()).isBetween(300_000, 1_000_000);
    }

    /** Gives the most sequences a block after their number 2. Their names are the longest. */
    private List<String> openAllBlocks() {
        List<String> names =
                IntStream.range(1, LeaderBlocks.SEQUENCES_MAX)
                        .mapToObj("%0255d"::formatted)
                        .toList();
        for (String name : names) {
            leader.create(name, 1_000);
            leader.next(name);
            leader.next(name);
        }
        leader.next("s");
        assertThat(leader.blocks().open()).isEqualTo(4_096);
        return names;
    }

    /** Draws the rest of the block, and the number whose entry takes the next block. */
    private long nextBlockSize() {
        long end = leader.lastValue("s");
        long number = leader.next("s");
        while (number <= end) {
            assertThat(leader.next("s")).isEqualTo(++number);
        }
        return leader.lastValue("s") - number;
    }

    private void sweep() {
        leader.blocks().sweep().forEach(leader::run);
    }

    private Answer drawAsUser() {
        var session =
                (Answer.Registered) leader.run(new RegisterClientCommand(USER, new UUID(1, 1)));
        Ticket ticket = new Ticket(session.registration(), ++userCalls, 1);
        var command =
                new AsUserCommand(
                        USER, false, new NextByNameCommand(ticket, "public", "s", 1, true));
        var draw = leader.draw(command, Caller.of(command));
        leader.commitAll();
        return draw.join();
    }

    private Command usage(boolean revoke) {
        return new GrantOnSequenceCommand(
                leader.ticket(), "public", "s", revoke, Privileges.USAGE, List.of(USER));
    }

    private Command setval(long value) {
        return new SetValueCommand(leader.ticket(), "public", "s", value, true);
    }

    private static Command barrier(String name) {
        return new BarrierCommand(0, 0, List.of(target(name)));
    }

    private static Target target(String name) {
        return new Target("public", name);
    }
}
