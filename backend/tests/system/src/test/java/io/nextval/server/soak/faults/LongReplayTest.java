package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.LeaderEvent.Elected;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.util.List;

@Timeout(30)
class LongReplayTest {
    private static final Elected STARTED = line("n2", 2, -1, 399);

    @Test
    void countsAReplayThatOutlastsTheLeader() {
        assertThat(LongReplay.evidence(STARTED, List.of(line("n3", 3, 109, 527))))
                .contains("when n3 was elected, n1 had applied entry 109 of 527");
    }

    @Test
    void doesNotCountAReplayThatHadEndedOrALineOfTheOldTerm() {
        assertThat(LongReplay.evidence(STARTED, List.of(line("n3", 3, 399, 527)))).isEmpty();
        assertThat(LongReplay.evidence(STARTED, List.of(line("n3", 3, 390, 400)))).isEmpty();
        assertThat(LongReplay.evidence(STARTED, List.of(line("n2", 2, 109, 527)))).isEmpty();
        assertThat(LongReplay.evidence(STARTED, List.of())).isEmpty();
    }

    private static Elected line(String leader, long term, long applied, long last) {
        return new Elected(Instant.EPOCH, "n1", 1, leader, term, applied, last);
    }
}
