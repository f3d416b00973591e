package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

/** A leader that has added a learner treats it like any other follower. */
@Timeout(60)
final class AddedLearnerTest {
    @TempDir Path directory;

    /** The learner refuses this leader's entries, so it would lag until the next election. */
    @Test
    void theLeaderStepsDownWhenTheLearnerHasAHigherTerm() throws Exception {
        try (PlayedFollower voters = new PlayedFollower().confirmAll();
                PlayedFollower added = new PlayedFollower().confirmAll();
                LiveLeader leader =
                        new LiveLeader(directory, 1_000, voters.port(), voters.port())) {
            leader.awaitReady();
            leader.addLearner("n4", added.port());
            voters.keepVote();

            added.enterTerm(1_000);

            await("the leader steps down").until(() -> !leader.leads());
        }
    }

    @Test
    void itGetsEntriesWhileAnotherAddedNodeIsSilent() throws Exception {
        try (PlayedFollower followers = new PlayedFollower().confirmAll();
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                LiveLeader leader =
                        new LiveLeader(directory, 1_000, followers.port(), followers.port())) {
            leader.awaitReady();
            leader.addLearner("n4", followers.port());

            leader.addLearner("n5", silent.getLocalPort());

            long next = leader.lastIndex() + 1;
            leader.writeTo(next);
            await().untilAsserted(
                            () ->
                                    assertThat(leader.progress("n4"))
                                            .startsWith("has " + next + ","));
        }
    }
}
