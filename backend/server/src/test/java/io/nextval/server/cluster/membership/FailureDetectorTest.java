package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

@Timeout(30)
class FailureDetectorTest {
    private static final String PEER = "n2";

    private final FailureDetector detector = new FailureDetector(Duration.ofSeconds(60), 0);
    private long nowNanos;

    private void observe(int seconds, boolean follows) {
        for (int i = 0; i < seconds; i++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            detector.observe(List.of(PEER), peer -> follows, nowNanos);
        }
    }

    @Test
    void restartsDoNotAddUpToADeath() {
        for (int restart = 0; restart < 5; restart++) {
            observe(59, false);
            assertThat(detector.dead(PEER)).isFalse();
            observe(1, true);
        }
        assertThat(detector.onProbation(PEER)).isFalse();
        observe(61, false);
        assertThat(detector.dead(PEER)).isTrue();
    }

    @Test
    void aPauseOfTheLeaderIsNotSilenceOfThePeer() {
        nowNanos += TimeUnit.HOURS.toNanos(1);
        observe(1, false);
        assertThat(detector.dead(PEER)).isFalse();
    }

    @Test
    void aPeerInACrashLoopStaysOnProbation() {
        observe(61, false);
        for (int crash = 0; crash < 5; crash++) {
            observe(50, true);
            assertThat(detector.dead(PEER)).isFalse();
            assertThat(detector.onProbation(PEER)).isTrue();
            observe(5, false);
        }
        observe(30, true);
        observe(1, false); // a late heartbeat
        observe(30, true);
        assertThat(detector.onProbation(PEER)).isFalse();
    }
}
