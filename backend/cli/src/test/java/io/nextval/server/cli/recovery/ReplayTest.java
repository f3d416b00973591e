package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.consensus.raft.LogEnd;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class ReplayTest {

    @Test
    void aLaterTermIsNewerThanALongerLog() {
        LogEnd deposed = new LogEnd(3, 900);

        assertThat(Replay.isNewer(new LogEnd(4, 899), deposed)).isTrue();
        assertThat(Replay.isNewer(deposed, new LogEnd(4, 899))).isFalse();
        assertThat(Replay.isNewer(new LogEnd(3, 901), deposed)).isTrue();
        assertThat(Replay.isNewer(deposed, deposed)).isFalse();
    }
}
