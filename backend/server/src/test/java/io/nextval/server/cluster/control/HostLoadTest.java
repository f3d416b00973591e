package io.nextval.server.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the format of proc_stat(5). */
@Timeout(30)
class HostLoadTest {
    @Test
    void countsTheWholeHostUnlessTheJvmHasOnlyAPartOfIt(@TempDir Path directory)
            throws IOException {
        Path stat = directory.resolve("stat");
        String rest = "\ncpu0 1\ncpu1 1\nintr 5\n";
        HostLoad unlimited = new HostLoad(stat, 2);
        HostLoad limited = new HostLoad(stat, 1);
        assertThat(unlimited.load()).as("not Linux").isZero();
        Files.writeString(stat, "cpu  100 0 100 700 100 0 0 0 50 0" + rest);
        assertThat(unlimited.load() + limited.load()).isZero();

        Files.writeString(stat, "cpu  200 0 125 740 110 0 0 25 90 0" + rest);

        assertThat(unlimited.load()).isEqualTo(0.75);
        assertThat(limited.load()).isZero();
    }
}
