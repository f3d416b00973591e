package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.soak.testbed.Patience;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Membership changes that some nodes miss or do not complete.
 *
 * <p>A quorum can remove a voter that lags or is down. That node then campaigns in a group of which
 * it is no longer a voter.
 */
@Timeout(120)
@Tag("thorough")
class InterruptedChangeIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3");
    private static final List<String> FOUR_IDS = List.of("n1", "n2", "n3", "n4");

    @TempDir Path directory;

    @Test
    void theGroupSurvivesAVoterThatMissedItsRemoval() throws IOException {
        try (LocalGroup nodes = new LocalGroup(directory, IDS)) {
            String leader = nodes.leader();
            List<String> others = IDS.stream().filter(id -> !id.equals(leader)).toList();
            String removed = others.get(0);
            nodes.stop(removed);
            nodes.change(now -> now.demoted(removed));
            nodes.change(now -> now.without(removed));
            // Only the leader is left to reply. Its new term shows when the reply has arrived.
            nodes.change(now -> now.demoted(others.get(1)));
            nodes.stop(others.get(1));
            nodes.restart(leader);
            long term = nodes.group(nodes.leader()).term();

            RaftNode back = nodes.restart(removed);

            await("the leader has answered")
                    .atMost(LocalGroup.LIMIT)
                    .until(() -> nodes.group(removed).term() == term || back.failedGroup() >= 0);
            assertThat(back.failedGroup()).isEqualTo(-1);
            assertThat(nodes.group(removed).leading()).isFalse();
            assertThat(nodes.group(leader).term()).isEqualTo(term);
            assertThat(nodes.fatal).isEmpty();
        }
    }

    @Test
    void refusesAnyStepButOneVoterAtATime() throws IOException {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.withLearner(nodes);
            GroupPeers before = nodes.group(roles.leader()).peers();
            List<UnaryOperator<GroupPeers>> unsafe =
                    List.of(
                            now -> now.demoted(roles.second()).promoted(roles.fourth()),
                            now -> now.demoted(roles.second()).demoted(roles.third()),
                            now -> now.demoted(roles.leader()),
                            now -> now.without(roles.second()),
                            now -> now.promoted("n5"));

            for (UnaryOperator<GroupPeers> step : unsafe) {
                assertThatThrownBy(() -> nodes.change(step))
                        .isInstanceOf(IllegalArgumentException.class);
            }

            assertThat(nodes.group(roles.leader()).peers()).isEqualTo(before);
        }
    }

    @Test
    void startsNoChangeWhileTheLastOneIsUncommitted() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.withLearner(nodes);
            GroupReplica leader = nodes.group(roles.leader());
            nodes.stop(roles.third());
            nodes.stop(roles.fourth());
            var unused =
                    Patience.inBackground(
                            () -> {
                                nodes.change(now -> now.promoted(roles.fourth()));
                                return true;
                            });
            await("the entry")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> leader.members().size() == 4);

            GroupPeers now = leader.peers();
            assertThatThrownBy(
                            () ->
                                    nodes.node(roles.leader())
                                            .change(leader, now, now.demoted(roles.third())))
                    .isInstanceOf(IOException.class);

            assertThat(leader.members()).hasSize(4);
        }
    }

    /** Only the leader has the entry. After a restart, it needs the vote of the learner. */
    @Test
    void aLeaderIsElectedInTheMiddleOfAPromotion() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.withLearner(nodes);
            List<String> others = List.of(roles.second(), roles.third(), roles.fourth());
            assertThatThrownBy(
                            () -> nodes.changeWithout(others, now -> now.promoted(roles.fourth())))
                    .isInstanceOf(IOException.class);

            nodes.restart(roles.second());
            nodes.restart(roles.fourth());
            nodes.restart(roles.leader());

            assertThat(nodes.group(nodes.leader()).members()).isEqualTo(FOUR_IDS);
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** Ratis' joint entry still names the learner when the new leader creates its appenders. */
    @Test
    void aLeaderThatIsElectedDuringTheRemovalOfALearnerCanAddLearners() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.withLearner(nodes);
            List<String> others = List.of(roles.second(), roles.third());
            GroupReplica first = nodes.group(roles.leader());
            others.forEach(nodes::refuseEntries);
            JointChange.begin(first, first.peers().without(roles.fourth())); // as up to 0.3.0
            assertThat(first.peers().stable()).isFalse();
            others.forEach(nodes::stop);
            await("the end of the term").atMost(LocalGroup.LIMIT).until(() -> !first.leading());

            nodes.restart(roles.second());
            GroupReplica leader = nodes.group(nodes.leader());
            assertThat(leader.learners()).isEmpty();

            nodes.change(now -> now.withLearner(roles.fourth()));

            assertThat(leader.learners()).containsExactly(roles.fourth());
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** The promoted node is the only survivor that has the latest entry. */
    @Test
    void aVoterThatMissedAPromotionElectsThePromotedNode() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.withLearner(nodes);
            nodes.stop(roles.third());
            nodes.change(now -> now.promoted(roles.fourth()));
            nodes.change(now -> now.demoted(roles.second()));
            nodes.stop(roles.leader());
            nodes.stop(roles.second());
            nodes.restart(roles.third());

            assertThat(nodes.leader()).isEqualTo(roles.fourth());
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** With the change in its log, that node could neither campaign nor vote for another. */
    @Test
    void aLeaderIsElectedAfterTheOldOneReachedOnlyTheNodeThatItWasDemoting() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Roles roles = Roles.of(nodes);
            List<String> others = List.of(roles.second(), roles.third());
            assertThatThrownBy(
                            () -> nodes.changeWithout(others, now -> now.demoted(roles.fourth())))
                    .isInstanceOf(IOException.class);
            assertThat(nodes.group(roles.leader()).learners()).containsExactly(roles.fourth());

            nodes.stop(roles.leader());
            nodes.restart(roles.second());
            nodes.restart(roles.third());

            assertThat(nodes.group(nodes.leader()).members()).isEqualTo(FOUR_IDS);
            assertThat(nodes.fatal).isEmpty();
        }
    }

    private record Roles(String leader, String second, String third, String fourth) {
        static Roles of(LocalGroup nodes) {
            String leader = nodes.leader();
            List<String> others = FOUR_IDS.stream().filter(id -> !id.equals(leader)).toList();
            return new Roles(leader, others.get(0), others.get(1), others.get(2));
        }

        /** The fourth node becomes a learner. */
        static Roles withLearner(LocalGroup nodes) throws IOException {
            Roles roles = of(nodes);
            nodes.change(now -> now.demoted(roles.fourth()));
            GroupPeers peers = nodes.group(roles.leader()).peers();
            await("all nodes know the configuration")
                    .atMost(LocalGroup.LIMIT)
                    .until(
                            () ->
                                    FOUR_IDS.stream()
                                            .allMatch(id -> nodes.group(id).peers().equals(peers)));
            return roles;
        }
    }
}
