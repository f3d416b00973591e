package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.consensus.transport.PlayedFollower;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** A real leader sends a snapshot to n3, whose answer it needs to commit a change of voters. */
@Timeout(60)
class SentSnapshotTest {
    @Test
    void aSnapshotCarriesNoUncommittedConfiguration(@TempDir Path directory) throws Exception {
        try (PlayedFollower n2 = new PlayedFollower().confirmAll();
                PlayedFollower n3 = new PlayedFollower();
                LiveLeader leader = new LiveLeader(directory, 60_000, n2.port(), n3.port())) {
            leader.awaitReady();
            leader.writeTo(5);
            leader.awaitCommitted(5);
            leader.demote("n2");
            leader.snapshot();

            while (!n3.next().startsWith("a snapshot")) {
                n3.hangUp();
            }

            assertThat(n3.snapshotConfiguration().getPeersCount()).isEqualTo(3);
            n3.hangUp();
        }
    }
}
