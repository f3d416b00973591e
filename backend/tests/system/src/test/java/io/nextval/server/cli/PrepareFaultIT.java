package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Distribution;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code nextval prepare} in a distribution of its own. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
class PrepareFaultIT {
    @TempDir private Path directory;

    private Path installed() throws IOException {
        Distribution.find(); // runs the command for the first time
        Path from = Path.of(System.getProperty("nextval.distribution"));
        Path home = directory.resolve("nextval");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (!file.toString().endsWith(".jsa")) {
                    Files.copy(file, home.resolve(from.relativize(file).toString()));
                }
            }
        }
        String archive = "lib/classes-" + System.getProperty("java.version") + ".jsa";
        Files.copy(
                from.resolve(archive),
                home.resolve(archive)); // last, so that it is newer than the jars
        return home;
    }

    private static Path only(Path home, String name) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            List<Path> found =
                    files.filter(file -> file.getFileName().toString().startsWith(name)).toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }

    private String run(Path home, String... arguments) throws IOException, InterruptedException {
        try (NextvalCommand command =
                NextvalCommand.start(home, directory, Map.of("NEXTVAL_JAVA_OPTS", ""), arguments)) {
            assertThat(command.awaitExit()).isZero();
            assertThat(command.err()).isEmpty();
            return command.out();
        }
    }

    /** Runs the command with the umask of the systemd unit. */
    private static String prepareAsTheServiceDoes(Path home)
            throws IOException, InterruptedException {
        String script =
                "umask $(sed -n 's/^UMask=//p' conf/nextval.service) && bin/nextval prepare";
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(home.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).hasLineCount(1);
        return output;
    }

    @Test
    void writesTheClassArchiveOnceAndAgainAfterAChange() throws IOException, InterruptedException {
        Path home = installed();

        assertThat(run(home, "prepare")).isEmpty();

        Path jar = only(home, "nextval-cli-");
        FileTime built = Files.getLastModifiedTime(jar);
        byte[] other = Arrays.copyOf(Files.readAllBytes(jar), (int) Files.size(jar) + 1);
        Files.write(jar, other);
        Files.setLastModifiedTime(jar, built);
        assertThat(run(home, "version")).startsWith("nextval ").hasLineCount(1);

        assertThat(prepareAsTheServiceDoes(home)).startsWith("wrote ");
        assertThat(only(home, "classes-")).isNotEmptyFile();
        assertThat(Files.getPosixFilePermissions(only(home, "classes-")))
                .contains(PosixFilePermission.OTHERS_READ);
        assertThat(run(home, "prepare")).isEmpty();
    }
}
