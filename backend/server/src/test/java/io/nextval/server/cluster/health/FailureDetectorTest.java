package io.nextval.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

@Timeout(30)
class FailureDetectorTest {
    private static final String PEER = "n2";

    private final FailureDetector detector = new FailureDetector(TimeUnit.SECONDS.toNanos(60), 0);
    private GroupHealth.Followers followers = GroupHealth.Followers.NONE;
    private long nowNanos;

    private void observe(int seconds, boolean follows) {
        for (int i = 0; i < seconds; i++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            followers =
                    detector.observe(List.of(PEER), follows ? Set.of(PEER) : Set.of(), nowNanos);
        }
    }

    @Test
    void repeatedRestartsDoNotMarkAPeerAsDead() {
        for (int restart = 0; restart < 5; restart++) {
            observe(59, false);
            assertThat(followers.dead().contains(PEER)).isFalse();
            observe(1, true);
        }
        assertThat(followers.onProbation().contains(PEER)).isFalse();
        observe(61, false);
        assertThat(followers.dead().contains(PEER)).isTrue();
    }

    @Test
    void aPauseOfTheLeaderIsNotSilenceOfThePeer() {
        nowNanos += TimeUnit.HOURS.toNanos(1);
        observe(1, false);
        assertThat(followers.dead().contains(PEER)).isFalse();
    }

    @Test
    void aPeerInACrashLoopStaysOnProbation() {
        observe(61, false);
        for (int crash = 0; crash < 5; crash++) {
            observe(50, true);
            assertThat(followers.dead().contains(PEER)).isFalse();
            assertThat(followers.onProbation().contains(PEER)).isTrue();
            observe(5, false);
        }
        observe(30, true);
        observe(1, false); // a late heartbeat
        observe(30, true);
        assertThat(followers.onProbation().contains(PEER)).isFalse();
    }
}
