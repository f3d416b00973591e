package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(10)
class SequencerGroupsTest {
    @Test
    void startsWithTheCatalogAndOneGroupUnlessAPeerAsksForMore() {
        assertThat(SequencerGroups.agreed(List.of(2, 2))).isEqualTo(2);
        assertThat(SequencerGroups.agreed(List.of(2, 5))).isEqualTo(5);
    }
}
