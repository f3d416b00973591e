package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class SequencerGroupsTest {
    @Test
    void aClusterHasOneGroupPerNodeAndAtLeastThree() {
        assertThat(SequencerGroups.of(2)).isEqualTo(3);
        assertThat(SequencerGroups.of(3)).isEqualTo(3);
        assertThat(SequencerGroups.of(5)).isEqualTo(5);
    }

    @Test
    void nodesThatShareFewProcessorsHaveFewerGroups() {
        assertThat(SequencerGroups.optionsOnOneMachine(3, 1))
                .containsExactly("-Dnextval.raft.groups=1");
        assertThat(SequencerGroups.optionsOnOneMachine(3, 2))
                .containsExactly("-Dnextval.raft.groups=1");
        assertThat(SequencerGroups.optionsOnOneMachine(3, 4))
                .containsExactly("-Dnextval.raft.groups=2");
        assertThat(SequencerGroups.optionsOnOneMachine(3, 6)).isEmpty();
        assertThat(SequencerGroups.optionsOnOneMachine(1, 1)).isEmpty();
    }
}
