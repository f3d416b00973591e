package io.nextval.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.stream.IntStream;

/** A rename whose target has lost its quorum, while the source and the catalog have theirs. */
@Timeout(60)
final class TransferDeadlineTest {
    private static final int SEEDS = 5;

    private SimulatedCluster cluster;
    private GroupState source;
    private GroupState target;
    private String from;
    private String to;

    @BeforeEach
    void takeTheQuorumOfTheTarget(RepetitionInfo repetition) {
        cluster = SimulatedCluster.converged(repetition.getCurrentRepetition(), "aaaa", 2);
        cluster.clients.createSequences();
        cluster.run(2);
        int number =
                IntStream.range(0, Clients.SEQUENCES)
                        .filter(n -> !onlyVotersOf(group("r" + n), group("s" + n)).isEmpty())
                        .findFirst()
                        .orElseThrow();
        from = "s" + number;
        to = "r" + number;
        source = group(from).state;
        target = group(to).state;
        onlyVotersOf(group(to), group(from)).forEach(SimulatedNode::kill);
        cluster.disturb("the target loses its quorum");
        cluster.run(5);

        cluster.clients.rename(from, to);
        assertThat(cluster.runUntil(() -> source.currentTransfer() != null, 3)).isTrue();
    }

    private SimulatedGroup group(String name) {
        return cluster.groups.get(cluster.clients.owner(name));
    }

    /** Two voters of a group that the other group and the catalog can spare; empty if none. */
    private List<SimulatedNode> onlyVotersOf(SimulatedGroup lost, SimulatedGroup healthy) {
        for (String one : lost.peers.voters()) {
            for (String other : lost.peers.voters()) {
                List<String> both = List.of(one, other);
                if (!healthy.peers.voters().containsAll(both)
                        && !cluster.groups.get(0).peers.voters().containsAll(both)
                        && !one.equals(other)) {
                    return both.stream().map(cluster::node).toList();
                }
            }
        }
        return List.of();
    }

    @RepeatedTest(SEEDS)
    void theSequenceServesAgainAndTheClientIsToldBeforeTheTargetReturns() {
        cluster.run(18);

        assertThat(source.currentTransfer()).isNull();
        assertThat(cluster.outcomes.values()).singleElement().isInstanceOf(Answer.Rejected.class);

        cluster.heal();
        cluster.converge(120);
        assertThat(source.sequenceInfo("public", from)).isNotNull();
        assertThat(target.sequenceInfo("public", to)).isNull();
        assertThat(target.lockingTask()).isZero();
    }

    /** The seeds spread the target's return over the seconds around the deadline. */
    @RepeatedTest(20)
    void oneGroupOwnsTheSequenceIfTheTargetReturnsAtTheDeadline(RepetitionInfo repetition) {
        cluster.time.run((4_000 + 400L * repetition.getCurrentRepetition()) * VirtualTime.MILLIS);
        cluster.heal();
        cluster.converge(120);

        boolean renamed = cluster.outcomes.values().iterator().next() instanceof Answer.Done;
        assertThat(source.sequenceInfo("public", from) == null).isEqualTo(renamed);
        assertThat(target.sequenceInfo("public", to) != null).isEqualTo(renamed);
    }
}
