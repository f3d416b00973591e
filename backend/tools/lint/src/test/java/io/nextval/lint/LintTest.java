package io.nextval.lint;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the checks as a process, on modules with planted faults. */
@Timeout(240)
final class LintTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir private Path root = Path.of("");

    @Test
    void aWarningAloneFailsTheRun() throws Exception {
        module("first", "private int unread;");
        module("last", "");

        assertThat(run(1))
                .containsPattern("\\[ERROR] .*first.*\\[UnusedVariable]")
                .contains("2 files: FAILED");
    }

    @Test
    void reportsAMissingNullableInEveryModule() throws Exception {
        module("first", "String name() { return null; }");
        module("last", "String name = null;");

        assertThat(run(1))
                .containsPattern("first.*\\[NullAway]")
                .containsPattern("last.*\\[NullAway]");
    }

    @Test
    void doesNotPassWithoutAFileToCheck() throws Exception {
        assertThat(run(2)).contains("no source file");
    }

    private void module(String name, String members) throws IOException {
        Path target = root.resolve(name).resolve("target");
        Path status =
                Files.createDirectories(
                        target.resolve(
                                "maven-status/maven-compiler-plugin/compile/default-compile"));
        Path source =
                Files.writeString(
                        target.resolveSibling("Sample.java"),
                        "package sample; @org.jspecify.annotations.NullMarked class Sample { "
                                + members
                                + " }");
        Files.writeString(status.resolve("inputFiles.lst"), source.toString());
        Files.writeString(target.resolve("queue.properties"), "classpath=" + CLASS_PATH);
    }

    private String run(int exitCode) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + Path.of("jvm.options").toAbsolutePath(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                CLASS_PATH,
                                Lint.class.getName())
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
