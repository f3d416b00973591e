package io.nextval.server.state;

import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Feature;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;

import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.Set;

/** A feature that the log proves to be supported needs only a quorum, not every voter. */
class KnownFeaturesTest {
    private static final Set<Feature> ADDED = EnumSet.complementOf(EnumSet.of(Feature.BASE));

    @Test
    void aMemoryBudgetProvesEveryFeatureOfItsReleaseAlsoAfterARestart() {
        for (int group : new int[] {0, 1}) {
            GroupState state = GroupState.empty(group);
            assertThat(ADDED).noneMatch(state::knows);

            one(state, new SetBudgetCommand(1 << 30, 1 << 20, 1 << 20, 1 << 20));

            assertThat(state.knows(Feature.INVARIANTS)).isFalse();
            assertThat(ADDED)
                    .filteredOn(feature -> feature.version() <= ClusterVersion.V0_2)
                    .allMatch(state::knows)
                    .allMatch(GroupState.restore(state.snapshot())::knows);
        }
    }

    @Test
    void aCheckOfTheSequencesProvesEveryFeatureOfItsReleaseAlsoAfterARestart() {
        GroupState state = GroupState.empty(1);

        one(state, new CheckSequencesCommand());

        assertThat(state.knows(Feature.PROTECTION)).isFalse();
        assertThat(ADDED)
                .filteredOn(feature -> feature.version() <= ClusterVersion.V0_3)
                .allMatch(state::knows)
                .allMatch(GroupState.restore(state.snapshot())::knows);
    }

    @Test
    void theClusterVersionProvesEveryFeatureInEveryGroupAlsoAfterARestart() {
        for (int group : new int[] {0, 1}) {
            GroupState state = GroupState.empty(group);
            assertThat(state.clusterVersion()).isEqualTo(ClusterVersion.UNKNOWN);

            one(state, new SetClusterVersionCommand(ClusterVersion.CURRENT));

            GroupState restored = GroupState.restore(state.snapshot());
            assertThat(restored.clusterVersion()).isEqualTo(ClusterVersion.CURRENT);
            assertThat(ADDED).allMatch(state::knows).allMatch(restored::knows);
        }
    }
}
