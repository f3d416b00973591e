package io.nextval.server.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.config.StartupException;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the log messages that the manual quotes, and the systemd unit that it installs. */
@Timeout(60)
final class OperatingPageTest {
    private static final Path UNIT = SourceTree.ASSEMBLY.resolve("conf/nextval.service");
    private static final Pattern MESSAGE = Pattern.compile("(?m)^\\| `([^`]+)` \\|");
    private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");

    private static String value(String key) throws IOException {
        return Files.readString(UNIT)
                .lines()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachQuotedMessageExistsInTheServer() throws IOException {
        String page =
                Files.readString(OperatingPage.DOCS.resolve("incidents/node-does-not-start.md"));
        List<String> messages =
                MESSAGE.matcher(page.substring(page.indexOf("| message |")))
                        .results()
                        .map((MatchResult row) -> row.group(1))
                        .toList();
        StringBuilder sources = new StringBuilder();
        for (String module : List.of("state-machine", "server", "invoices", "cli")) {
            try (Stream<Path> files =
                    Files.walk(SourceTree.BACKEND.resolve(module + "/src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.append(JOINED.matcher(Files.readString(file)).replaceAll(""));
                }
            }
        }
        assertThat(messages).hasSizeGreaterThan(5).allMatch(each -> sources.indexOf(each) >= 0);
    }

    @Test
    void bothPlatformsHaveAnUpgradeBlock() throws IOException {
        assertThat(OperatingPage.read("run").block("upgrade")).contains("systemctl restart");
        assertThat(OperatingPage.read("kubernetes").block("upgrade")).contains("helm upgrade");
    }

    @Test
    void systemdDoesNotRestartANodeThatNeedsAnOperator() throws IOException {
        assertThat(value("Restart")).isEqualTo("on-failure");
        assertThat(value("RestartPreventExitStatus"))
                .isEqualTo(StartupException.EXIT_USAGE + " " + StartupException.EXIT_DATA);
    }

    @Test
    void systemdUnderstandsTheUnit(@TempDir Path directory) throws Exception {
        Path analyze = Path.of("/usr/bin/systemd-analyze");
        assumeTrue(Files.isExecutable(analyze), "there is no systemd here");
        String program = value("ExecStart").split(" ", 2)[0];
        Path unit =
                Files.writeString(
                        directory.resolve("nextval.service"),
                        Files.readString(UNIT).replace(program, analyze.toString()));
        List<String> command = new ArrayList<>(List.of(analyze.toString(), "--man=no", "verify"));
        command.add(unit.toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said).doesNotContain("nextval.service");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void theManualCreatesPasswordFilesForTheirOwnerAlone(@TempDir Path directory) throws Exception {
        for (String page : List.of("install.md", "containers.md")) {
            for (String line : Files.readAllLines(SourceTree.DOCS.resolve("operate/" + page))) {
                if (line.contains("openssl rand")) {
                    ProcessBuilder shell = new ProcessBuilder("sh", "-c", "umask 022; " + line);
                    assertThat(shell.directory(directory.toFile()).start().waitFor()).isZero();
                }
            }
        }
        for (String file : List.of("password", "backup.password", "metrics.password")) {
            assertThat(Files.getPosixFilePermissions(directory.resolve(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }
}
