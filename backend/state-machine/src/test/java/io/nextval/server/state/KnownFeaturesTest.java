package io.nextval.server.state;

import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.Feature;
import io.nextval.server.command.SetBudgetCommand;

import org.junit.jupiter.api.Test;

/** A feature that the log proves to be supported needs only a quorum, not every voter. */
class KnownFeaturesTest {
    @Test
    void aMemoryBudgetProvesEveryFeatureOfItsReleaseAlsoAfterARestart() {
        for (int group : new int[] {0, 1}) {
            GroupState state = GroupState.empty(group);
            assertThat(Feature.NEGOTIATED).noneMatch(state::knows);

            one(state, new SetBudgetCommand(1 << 30, 1 << 20, 1 << 20, 1 << 20));

            assertThat(state.knows(Feature.INVARIANTS)).isFalse();
            assertThat(Feature.NEGOTIATED)
                    .filteredOn(feature -> feature != Feature.INVARIANTS)
                    .allMatch(state::knows)
                    .allMatch(GroupState.restore(state.snapshot())::knows);
        }
    }

    @Test
    void aCheckOfTheSequencesProvesEveryFeatureAlsoAfterARestart() {
        GroupState state = GroupState.empty(1);

        one(state, new CheckSequencesCommand());

        assertThat(Feature.NEGOTIATED)
                .allMatch(state::knows)
                .allMatch(GroupState.restore(state.snapshot())::knows);
    }
}
