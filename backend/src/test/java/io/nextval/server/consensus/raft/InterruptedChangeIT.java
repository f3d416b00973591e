package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Changes of the members that not every node sees through.
 *
 * <p>A majority takes a member's vote away without that member, which may lag or be down. The
 * member then stands for election in a group that does not have it any more.
 */
@Timeout(120)
@Tag("thorough")
class InterruptedChangeIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3");
    private static final List<String> FOUR_IDS = List.of("n1", "n2", "n3", "n4");

    @TempDir Path directory;

    @Test
    void theGroupGoesOnForAMemberThatMissedItsRemoval() throws IOException {
        try (LocalGroup nodes = new LocalGroup(directory, IDS)) {
            String leader = nodes.leader();
            List<String> others = IDS.stream().filter(id -> !id.equals(leader)).toList();
            String removed = others.get(0);
            nodes.stop(removed);
            nodes.change(now -> now.without(removed));
            // Only the leader is left to answer, and in a new term, by which its answer is noticed.
            nodes.change(now -> now.without(others.get(1)));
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

    /**
     * The leader and one learner have the entry that begins to promote four learners, which is no
     * quorum. After a restart, the leader needs the votes of that learner and of one without it.
     */
    @Test
    void aLeaderIsElectedInTheMiddleOfAPromotion() throws Exception {
        List<String> ids = List.of("n1", "n2", "n3", "n4", "n5");
        try (LocalGroup nodes = new LocalGroup(directory, ids)) {
            String leader = nodes.leader();
            List<String> learners = ids.stream().filter(id -> !id.equals(leader)).toList();
            nodes.change(now -> new GroupPeers(List.of(leader), learners, false));
            for (String learner : learners) {
                await("it knows").atMost(LocalGroup.LIMIT).until(nodes.group(learner)::demoted);
                nodes.node(learner).reopen(nodes.group(learner));
            }
            learners.subList(1, 4).forEach(nodes::stop);
            assertThatThrownBy(() -> nodes.change(now -> new GroupPeers(ids, List.of(), false)))
                    .isInstanceOf(IOException.class);
            assertThat(nodes.group(learners.get(0)).peers())
                    .isEqualTo(new GroupPeers(ids, List.of(), false));

            nodes.restart(learners.get(0));
            nodes.restart(learners.get(1));
            nodes.restart(leader);

            await("the promotion is complete")
                    .atMost(LocalGroup.LIMIT)
                    .until(
                            () ->
                                    nodes.group(nodes.leader())
                                            .peers()
                                            .equals(new GroupPeers(ids, List.of(), true)));
            assertThat(nodes.fatal).isEmpty();
        }
    }

    @Test
    void aVoterThatMissedAPromotionElectsThePromotedNode() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Swap swap = Swap.prepare(nodes);
            nodes.stop(swap.staying());
            nodes.change(swap::apply);
            nodes.stop(swap.leader());

            nodes.restart(swap.staying());

            assertThat(nodes.leader()).isEqualTo(swap.promoted());
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** With the change in its log, that node could neither campaign nor vote for another. */
    @Test
    void aLeaderIsElectedAfterTheOldOneReachedOnlyTheNodeThatItWasDemoting() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, FOUR_IDS)) {
            Swap swap = Swap.prepare(nodes);
            nodes.stop(swap.promoted());
            nodes.stop(swap.staying());
            assertThatThrownBy(() -> nodes.change(swap::apply)).isInstanceOf(IOException.class);
            assertThat(nodes.group(swap.leader()).peers().voters()).contains(swap.promoted());
            nodes.stop(swap.leader());

            nodes.restart(swap.demoted());
            nodes.restart(swap.promoted());
            nodes.restart(swap.staying());

            assertThat(nodes.leader()).isIn(swap.staying(), swap.demoted());
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** Of three voters, one gives its vote to a learner. */
    private record Swap(String leader, String staying, String demoted, String promoted) {
        static Swap prepare(LocalGroup nodes) throws IOException, InterruptedException {
            String leader = nodes.leader();
            List<String> others = FOUR_IDS.stream().filter(id -> !id.equals(leader)).toList();
            String learner = others.get(2);
            nodes.change(now -> now.demoted(learner));
            GroupPeers peers = nodes.group(leader).peers();
            await("all know")
                    .atMost(LocalGroup.LIMIT)
                    .until(
                            () ->
                                    others.stream()
                                            .allMatch(id -> nodes.group(id).peers().equals(peers)));
            nodes.node(learner).reopen(nodes.group(learner));
            return new Swap(leader, others.get(0), others.get(1), learner);
        }

        GroupPeers apply(GroupPeers now) {
            return now.demoted(demoted).withMember(promoted);
        }
    }
}
