package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Distribution;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** {@code bin/nextval} with a heap that is too small. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
final class FullHeapIT {
    @Test
    void exitsWith3AndSaysHowToGiveMoreMemory(@TempDir Path directory) throws Exception {
        Path password =
                Files.writeString(directory.resolve("password"), "\u20ac".repeat(4_000_000));
        Path errors = directory.resolve("errors");
        ProcessBuilder builder =
                new ProcessBuilder(
                                Distribution.find().directory().resolve("bin/nextval").toString(),
                                "sql",
                                "jdbc:nextval:mem:unused",
                                "--password-file",
                                password.toString(),
                                "-c",
                                "SELECT 1")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(errors.toFile());
        builder.environment().put("NEXTVAL_JAVA_OPTS", "-Xmx12m");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(100), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isEqualTo(3);
            assertThat(Files.readString(errors))
                    .contains("nextval: out of memory", "NEXTVAL_JAVA_OPTS=-Xmx");
        } finally {
            process.destroyForcibly();
        }
    }
}
