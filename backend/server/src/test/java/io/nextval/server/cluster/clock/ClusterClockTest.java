package io.nextval.server.cluster.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/** The clock of node n1, in virtual time. */
@Timeout(10)
class ClusterClockTest {
    private static final Instant START = Instant.parse("2031-06-15T12:00:00Z");
    private static final Duration RIGHT = Duration.ZERO;
    private static final Duration AHEAD = Duration.ofDays(400);

    private long nanos;
    private Duration ownError = RIGHT;
    private List<String> nodes = List.of("n1", "n2", "n3");
    private List<String> voters = nodes;
    private final ClusterClock clock =
            new ClusterClock("n1", () -> trueTime().plus(ownError), () -> nanos);

    private Instant trueTime() {
        return START.plusNanos(nanos);
    }

    /** Nodes n2, n3 and so on answer with these errors. */
    private void hear(Duration... errors) {
        for (int i = 0; i < errors.length; i++) {
            clock.received("n" + (i + 2), trueTime().plus(errors[i]).toEpochMilli(), nanos);
        }
        clock.observe(Set.copyOf(nodes), List.of(voters));
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private @Nullable Instant agreed() {
        return clock.agreedIn(ZoneOffset.UTC);
    }

    private List<String> problems() {
        return clock.problems().stream().map(ClockProblem::text).toList();
    }

    @Test
    void usesItsOwnClockWithinTheTolerance() {
        hear(Duration.ofSeconds(4), Duration.ofSeconds(-4));
        assertThat(agreed()).isEqualTo(trueTime());
        assertThat(problems()).isEmpty();
        assertThat(clock.aheadMillis()).isZero();
    }

    @Test
    void ignoresAJumpBeforeTheNextHeartbeat() {
        hear(RIGHT, RIGHT);
        pass(Duration.ofMillis(1));
        ownError = AHEAD.negated();
        assertThat(agreed()).isEqualTo(trueTime());
        assertThat(clock.now()).isEqualTo(trueTime());
        hear();
        assertThat(problems())
                .containsExactly("the clock of node n1 is 400 days behind the other nodes");
        assertThat(clock.aheadMillis()).isEqualTo(-AHEAD.toMillis());
    }

    @Test
    void reportsAPeerWithAWrongClock() {
        hear(Duration.ofSeconds(6), RIGHT);
        assertThat(agreed()).isEqualTo(trueTime());
        assertThat(problems())
                .containsExactly("the clock of node n2 is 6 seconds ahead of the other nodes");
        assertThat(clock.aheadMillis()).isZero();
    }

    @Test
    void suppliesNoDateAfterItsStartUntilAMajorityAgrees() {
        ownError = AHEAD;
        assertThat(agreed()).isNull();
        hear();
        assertThat(agreed()).isNull();
        assertThat(clock.doubt()).contains("too few nodes");
        hear(RIGHT);
        assertThat(agreed()).isNull();
        assertThat(clock.doubt()).contains("nodes n2 and n1 differ by 400 days");
        assertThat(clock.aheadMillis()).isEqualTo(AHEAD.toMillis());
        hear(RIGHT, RIGHT);
        assertThat(agreed()).isEqualTo(trueTime());
    }

    @Test
    void twoClocksThatDisagreeSupplyADateThatBothShow() {
        Duration skew = Duration.ofMinutes(10);
        hear(skew);
        assertThat(agreed()).isEqualTo(trueTime());
        pass(Duration.ofHours(12).minusMinutes(5));
        hear(skew);
        assertThat(agreed()).isNull();
        assertThat(clock.agreedIn(ZoneOffset.ofHours(2))).isEqualTo(trueTime());
        pass(Duration.ofMinutes(5));
        hear(skew);
        assertThat(agreed()).isEqualTo(trueTime());
    }

    @Test
    void theLastTimeOfANodeThatIsDownBreaksATie() {
        hear(RIGHT, RIGHT);
        pass(Duration.ofDays(30));
        hear(AHEAD);
        assertThat(agreed()).isEqualTo(trueTime());
        ownError = AHEAD;
        hear(RIGHT);
        assertThat(agreed()).isEqualTo(trueTime());
    }

    @Test
    void nodesThatAreDownDoNotOutvoteTheRunningOnes() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        ownError = AHEAD;
        hear(AHEAD, AHEAD, AHEAD, AHEAD);
        pass(Duration.ofMinutes(1));
        ownError = RIGHT;
        hear(RIGHT);
        assertThat(agreed()).isEqualTo(trueTime());
        assertThat(problems()).isEmpty();
    }

    @Test
    void aSoleVoterServesWhileItsLearnerIsDown() {
        nodes = List.of("n1", "n2");
        voters = List.of("n1");
        hear();
        assertThat(agreed()).isEqualTo(trueTime());
    }

    @Test
    void discardsAnAnswerThatWaitedThroughAPause() {
        hear(RIGHT, RIGHT);
        long sentMillis = trueTime().toEpochMilli();
        pass(Duration.ofHours(1));
        ownError = Duration.ofMinutes(-10);
        clock.received("n2", sentMillis, 0);
        hear();
        assertThat(agreed()).isNull();
    }

    @Test
    void aSingleNodeFollowsAJumpAndReportsItForTenMinutes() {
        nodes = List.of("n1");
        voters = nodes;
        ownError = AHEAD;
        hear();
        assertThat(agreed()).isEqualTo(trueTime().plus(AHEAD));
        pass(Duration.ofMinutes(9));
        hear();
        assertThat(problems()).containsExactly("the clock of node n1 has jumped 400 days forward");
        pass(Duration.ofMinutes(2));
        hear();
        assertThat(problems()).isEmpty();
    }
}
