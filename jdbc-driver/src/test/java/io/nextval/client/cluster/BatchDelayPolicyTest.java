package io.nextval.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When a combiner delays a batch. */
@Timeout(30)
class BatchDelayPolicyTest {
    private final BatchDelayPolicy policy = new BatchDelayPolicy();

    @Test
    void delaysOnlyIfSeveralCallersAreExpected() {
        assertThat(policy.shouldDelay(1)).isFalse();
        assertThat(policy.shouldDelay(2)).isTrue();
    }

    @Test
    void keepsDelayingAfterADelayThatGainedACaller() {
        policy.recordDelay(10, 3, 4);
        assertThat(policy.shouldDelay(10)).isTrue();
    }

    @Test
    void keepsDelayingIfAllExpectedCallersWereAlreadyQueued() {
        policy.recordDelay(3, 3, 3);
        assertThat(policy.shouldDelay(3)).isTrue();
    }

    @Test
    void skipsEightBatchesAfterADelayThatGainedNoCaller() {
        policy.recordDelay(10, 3, 3);
        for (int i = 0; i < 8; i++) {
            assertThat(policy.isSuspended()).isTrue();
            assertThat(policy.shouldDelay(10)).isFalse();
        }
        assertThat(policy.isSuspended()).isFalse();
        assertThat(policy.shouldDelay(10)).isTrue();
    }

    @Test
    void countsEveryBatchTowardsTheEndOfASuspension() {

        policy.recordDelay(10, 3, 3);
        for (int i = 0; i < 7; i++) {
            assertThat(policy.shouldDelay(1)).isFalse();
        }
        assertThat(policy.shouldDelay(1)).isFalse();
        assertThat(policy.shouldDelay(10)).isTrue();
    }
}
