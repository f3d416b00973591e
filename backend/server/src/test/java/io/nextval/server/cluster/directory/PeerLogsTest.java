package io.nextval.server.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.consensus.raft.LogEnd;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;

/** What a node remembers of its peers' logs after a restart. */
@Timeout(30)
class PeerLogsTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    @TempDir Path directory;

    @Test
    void remembersTheFurthestEndOfEachLog() {
        PeerLogs before = new PeerLogs(file(), CLUSTER);
        before.learn("n2", 0, new LogEnd(3, 40));
        before.learn("n2", 1, new LogEnd(0, 70));
        before.learn("n2", 1, new LogEnd(2, 50));
        before.learn("n3", 1, new LogEnd(2, 60));
        before.save();

        PeerLogs after = new PeerLogs(file(), CLUSTER);

        assertThat(after.textOf("n2")).isEqualTo("0 3 40\n1 2 70\n");
        assertThat(after.textOf("n3")).isEqualTo("1 2 60\n");
        assertThat(after.textOf("n4")).isEmpty();
    }

    @Test
    void ignoresTheFileOfAnotherCluster() {
        PeerLogs before = new PeerLogs(file(), CLUSTER);
        before.learn("n2", 0, new LogEnd(3, 40));
        before.save();

        assertThat(new PeerLogs(file(), new UUID(3, 4)).textOf("n2")).isEmpty();
    }

    /** A power loss may truncate the file, which must then not overstate the end of a log. */
    @Test
    void aTruncatedFileNeverOverstatesALog() throws IOException {
        PeerLogs before = new PeerLogs(file(), CLUSTER);
        before.learn("n2", 0, new LogEnd(31, 4_000));
        before.save();
        byte[] whole = Files.readAllBytes(file());
        for (int length = 0; length < whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));

            String known = new PeerLogs(file(), CLUSTER).textOf("n2");

            assertThat(known).isIn("", "0 31 4\n", "0 31 40\n", "0 31 400\n", "0 31 4000\n");
        }
    }

    private Path file() {
        return directory.resolve("peers");
    }
}
