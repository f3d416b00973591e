package io.nextval.server.consensus.raft;

import static io.nextval.server.consensus.raft.ScriptedGroup.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.state.value.Answer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A replaced leader issues nothing from its block. In each schedule, n1 holds 4 to 34 when its
 * successor issues 35, and something could make n1 believe that it still has a majority.
 */
@Timeout(120)
@Tag("thorough")
class TermCheckIT {
    private static final int ATTEMPTS = 5;

    @TempDir Path directory;
    private ScriptedGroup group;
    private OrderedCaller caller;

    @BeforeEach
    void start() throws IOException {
        group = new ScriptedGroup(directory);
        caller = new OrderedCaller(group);
    }

    @AfterEach
    void stop() throws IOException {
        try {
            group.close();
        } finally {
            caller.close();
        }
    }

    @Test
    void aPausedLeaderIssuesNothingAfterItsSuccessorHas() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        replacePausedLeaderBy("n2");

        CompletableFuture<Answer> draw = caller.draw("n1");
        until(
                "the draw is answered, or waits for the log",
                () -> draw.isDone() || group.replica("n1").waiting() > 0);

        assertThat(draw.getNow(null)).as("the answer of n1 after 35 was issued").isNull();
        assertOldBlockIsUnused();
    }

    /** The reply to an earlier round confirms the term, but n1 reads it only after the election. */
    @Test
    void aCallDoesNotJoinARoundThatWasSentBeforeIt() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        group.pauseRaft("n1");
        until("both voters have replied", () -> group.checkReplies() >= 2);
        int replies = group.checkReplies();

        CompletableFuture<Optional<Long>> late = new CompletableFuture<>();
        Runnable resume =
                group.pause(
                        wait ->
                                inTurn(
                                        List.of(
                                                () -> askInto(new CompletableFuture<>()),
                                                () -> askInto(new CompletableFuture<>()),
                                                wait,
                                                () -> askInto(late))));
        // A round asks only one of the two voters, unless it ranks them.
        until("a voter has confirmed the term", () -> group.checkReplies() > replies);
        replaceLeaderBy("n2");
        resume.run();

        assertThat(late.join()).as("the number of n1 after 35 was issued").isEmpty();
    }

    /** Queues each step when the one before has run, so the loop reads no reply in between. */
    private void inTurn(List<Runnable> steps) {
        if (!steps.isEmpty()) {
            caller.loop()
                    .execute(
                            () -> {
                                steps.get(0).run();
                                inTurn(steps.subList(1, steps.size()));
                            });
        }
    }

    private void askInto(CompletableFuture<Optional<Long>> number) {
        var unused = caller.askMemory("n1").thenAccept(number::complete);
    }

    @Test
    void aVoterThatHasNotLoadedTheGroupDoesNotConfirm() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        replacePausedLeaderBy("n2");

        group.stop("n3");
        group.start("n3", "empty");

        assertOldBlockIsUnused();
    }

    @Test
    void aVoterWithAnOldDirectoryDoesNotConfirmALeaderThatItHasNotAccepted() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        group.stop("n3");
        copy(directory.resolve("n3"), directory.resolve("old"));
        group.start("n3", "n3");
        replacePausedLeaderBy("n2");

        group.cut("n2", "n3");
        group.stop("n3");
        group.start("n3", "old");

        assertThat(group.replica("n3").term()).isEqualTo(group.replica("n1").term());
        assertOldBlockIsUnused();
    }

    /** As in a transfer, n1 and its successor are the majority, and n3 hears of no election. */
    @Test
    void aLeaderThatHasVotedForItsSuccessorDoesNotCountItself() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();

        group.cut("n2", "n3");
        replaceLeaderBy("n2");

        assertOldBlockIsUnused();
    }

    /** n1 and n3 are a majority of the first voters, and n2 and n4 of the last. */
    @Test
    void aMajorityOfEarlierVotersDoesNotConfirm() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        group.addVoters("n4");
        group.change(peers -> peers.demoted("n3"));

        group.cut("n2", "n3");
        replacePausedLeaderBy("n2");

        assertOldBlockIsUnused();
    }

    @Test
    void aFormerSoleVoterBeginsToAsk() throws IOException {
        caller.openBlock();
        group.addVoters("n2", "n3");

        replacePausedLeaderBy("n2");

        assertOldBlockIsUnused();
    }

    /** With its learners, n1 has three of the five nodes. */
    @Test
    void learnersDoNotConfirm() throws IOException {
        group.addVoters("n2", "n3");
        group.addLearner("n4");
        group.addLearner("n5");
        caller.openBlock();

        group.cut("n2", "n4");
        group.cut("n2", "n5");
        replacePausedLeaderBy("n2");

        assertOldBlockIsUnused();
    }

    @Test
    void oneOfFiveVotersDoesNotCountTwiceInALateRound() throws IOException {
        leaveOnlyN2WithN1();

        group.silence("n3", "n4", "n5");

        assertOldBlockIsUnused();
    }

    @Test
    void aNodeDoesNotConfirmForAVoterWhoseAddressItHas() throws IOException {
        leaveOnlyN2WithN1();

        group.node("n1").find(Map.of("n3", group.proxy("n1", "n2")));

        assertOldBlockIsUnused();
    }

    /** n3 has elected n2 and stores its entries, but its state is still that of n1's term. */
    @Test
    void aVoterShowsANewTermBeforeItHasAppliedAnythingOfIt() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();
        group.pauseApplying("n3");
        group.replica("n1").submit(new BarrierCommand(0, 0, List.of())).join();

        replacePausedLeaderBy("n2");

        assertOldBlockIsUnused();
    }

    @Test
    void aFailedCheckDrawsNothingAndItsCallGoesThroughTheLog() throws IOException {
        group.addVoters("n2", "n3");
        caller.openBlock();

        group.silence("n2", "n3");

        assertThat(caller.fromMemory("n1", 1)).isEmpty();
        assertThat(List.of(caller.next("n1"), caller.next("n1"))).containsExactly(4L, 5L);
        assertThat(caller.lastValue("n2")).isEqualTo(5);
    }

    /** So the other schedules fail the check by their election, and not by their faults. */
    @Test
    void aPausedLeaderWithABareMajorityStillIssuesNumbers() throws IOException {
        group.addVoters("n2", "n3", "n4", "n5");
        caller.openBlock();

        group.pauseRaft("n1");
        group.silence("n2");
        group.cut("n1", "n3");

        assertThat(caller.nextFromMemory("n1")).isEqualTo(4);
    }

    private void leaveOnlyN2WithN1() throws IOException {
        group.addVoters("n2", "n3", "n4", "n5");
        caller.openBlock();
        group.cut("n2", "n3");
        replacePausedLeaderBy("n3");
    }

    private void replacePausedLeaderBy(String successor) {
        group.pauseRaft("n1");
        replaceLeaderBy(successor);
        assertThat(group.replica("n1").memoryDraws().openBlocks()).isEqualTo(1);
    }

    private void replaceLeaderBy(String successor) {
        group.elect(successor);
        assertThat(caller.nextFromLog(successor)).isEqualTo(35);
    }

    private void assertOldBlockIsUnused() {
        assertThat(caller.fromMemory("n1", ATTEMPTS))
                .as("the number of n1 after 35 was issued")
                .isEmpty();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
