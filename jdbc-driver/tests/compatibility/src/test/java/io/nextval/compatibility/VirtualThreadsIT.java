package io.nextval.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The driver in virtual threads, whichever JDK the tests run on: {@link VirtualDraws} runs on a JDK
 * 25 or newer that is this one, is named by JAVA25_HOME, or is installed beside this one.
 */
@Timeout(300)
@Tag("nightly")
final class VirtualThreadsIT {
    private static final int FEATURE_MIN = 25;
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    @TempDir private Path folder = Path.of("");

    @Test
    void tenThousandDrawNumbersAtOnceWithoutPinning() throws Exception {
        assertSucceeds();
    }

    @Test
    void detectsAPinnedThread() throws Exception {
        assertSucceeds("pin");
    }

    private void assertSucceeds(String... arguments) throws Exception {
        List<Path> homes = homes();
        assumeThat(homes).as("JDKs of version 25 or newer, which this test needs").isNotEmpty();
        List<String> command = new ArrayList<>();
        command.add(homes.get(0).resolve("bin/java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(VirtualDraws.class.getName());
        command.addAll(List.of(arguments));
        File output = folder.resolve("output").toFile();
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output)
                        .start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(240), TimeUnit.SECONDS))
                    .as("has ended")
                    .isTrue();
            assertThat(process.exitValue()).as(Files.readString(output.toPath())).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<Path> homes() throws IOException {
        Path own = Path.of(System.getProperty("java.home")).toRealPath();
        String named = System.getenv("JAVA25_HOME");
        try (Stream<Path> beside = Files.list(own.resolveSibling(""))) {
            return Stream.concat(
                            Stream.of(own, Path.of(named == null ? "" : named)), beside.sorted())
                    .filter(home -> feature(home) >= FEATURE_MIN)
                    .toList();
        }
    }

    /** The version of the JDK that is in this directory; 0 if there is none. */
    private static int feature(Path home) {
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
