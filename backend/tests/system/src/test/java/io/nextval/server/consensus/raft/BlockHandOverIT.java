package io.nextval.server.consensus.raft;

import static io.nextval.server.consensus.raft.ScriptedGroup.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.state.value.Answer;

import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What becomes of n1's block, 4 to 34, when another node reads the sequence or takes over. */
@Timeout(120)
@Tag("thorough")
class BlockHandOverIT {
    @TempDir Path directory;
    private ScriptedGroup group;
    private OrderedCaller caller;

    @BeforeEach
    void start() throws IOException {
        group = new ScriptedGroup(directory);
        caller = new OrderedCaller(group);
        caller.openBlock();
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
    void aFollowerReadsTheLastIssuedNumber() throws IOException {
        group.addVoters("n2", "n3");

        assertThat(caller.lastValue("n2")).as("the value that is read after 3").isEqualTo(3);
        assertThat(caller.next("n1")).isEqualTo(4);
    }

    @Test
    void aNodeThatLeadsAgainDoesNotServeItsOldBlock() throws IOException {
        group.addVoters("n2", "n3");
        group.elect("n2");
        assertThat(caller.next("n2")).isEqualTo(35);

        group.elect("n1");

        assertThat(caller.fromMemory("n1", 5)).as("the number of n1 after 35").isEmpty();
        assertThat(caller.next("n1")).isEqualTo(36);
    }

    @Test
    void aNodeThatLeadsAgainDoesNotReturnItsOldBlock() throws IOException {
        group.addVoters("n2", "n3");
        group.elect("n2");
        assertThat(caller.lastValue("n2")).isEqualTo(34);

        group.elect("n1");

        assertThat(caller.next("n1")).as("the number after a read of 34").isEqualTo(35);
    }

    /** The proposer reads the clock after it has formed an entry, and before it appends it. */
    @Test
    void theLogRefusesAReturnThatWasFormedInAnEarlierTerm() {
        GroupReplica replica = group.replica("n1");
        List<CompletableFuture<Answer>> barriers = new ArrayList<>();
        Runnable resume =
                group.pause(
                        wait -> {
                            replica.stampWith(
                                    () -> {
                                        wait.run();
                                        return Instant.now();
                                    });
                            barriers.add(replica.submit(new BarrierCommand(0, 0)));
                        });
        RaftServer.Division division = group.division("n1");
        synchronized (division) {
            RatisInternals.becomeFollower(division, replica.term(), true, "the test");
        }
        until("n1 has stepped down", () -> !replica.leading());
        group.elect("n1");

        resume.run();

        until("the barrier has an outcome", barriers.get(0)::isDone);
        assertThat(caller.lastKnownValue("n1")).isEqualTo(34);
        assertThat(barriers.get(0)).isCompletedExceptionally();
    }

    @Test
    void aTransferLeavesNoGap() throws IOException {
        group.addVoters("n2", "n3");

        assertThat(group.node("n1").transfer(group.replica("n1"), "n2")).isTrue();
        until("n2 leads", group.replica("n2")::leading);

        assertThat(caller.next("n2")).as("the number after 3").isEqualTo(4);
    }

    /** The group loses its quorum with that follower, so its leader could return nothing later. */
    @Test
    void aFollowerThatStopsMakesTheLeaderReturnItsBlock() throws IOException {
        group.addVoters("n2");

        group.node("n2").returnBlocks();

        until("n1 has returned its block", () -> caller.lastKnownValue("n1") == 3);
        assertThat(caller.next("n1")).isEqualTo(4);
    }

    @Test
    void aReplicaThatDiffersServesNoBlock() throws IOException {
        group.addVoters("n2", "n3");

        group.replica("n1").markAsDiffering();

        assertThat(caller.fromMemory("n1", 5)).isEmpty();
    }
}
