package io.nextval.server.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The scripts that fail CI on a skip or a failure, in a copy of .ci. In place of Maven, a script
 * copies reports that Failsafe 3.6.1 wrote (without their system properties and stack traces).
 */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class CiSkipsTest {
    private static final Path ROOT = SourceTree.ROOT;
    private static final Path SAMPLES =
            ROOT.resolve("backend/tests/system/src/test/resources/skipped-test-samples");
    private static final String REPORTS = "module/target/failsafe-reports";
    private static final String UNLISTED = "=== SKIPPED, NOT ALLOWED: ";

    @TempDir Path project;

    private record Outcome(int code, String output) {
        List<String> unlisted() {
            return output.lines()
                    .filter(line -> line.startsWith(UNLISTED))
                    .map(
                            line ->
                                    line.substring(
                                            UNLISTED.length(),
                                            line.indexOf(": ", UNLISTED.length())))
                    .toList();
        }
    }

    @BeforeEach
    void copyTheScripts() throws IOException {
        Path scripts = Files.createDirectories(project.resolve(".ci"));
        for (String file : List.of("maven", "skip", "Skips.java", "allowed-skips")) {
            Files.copy(
                    ROOT.resolve(".ci").resolve(file),
                    scripts.resolve(file),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.createDirectories(project.resolve(REPORTS));
        // The time is set because the file system's clock may not tick while this runs.
        String maven =
                """
                #!/bin/sh
                shift 2
                for test; do
                    cp "$SAMPLES/$test.xml" "%1$s/TEST-sample.$test.xml" || exit 7
                    touch -t 209901010000 "%1$s/TEST-sample.$test.xml"
                done
                """
                        .formatted(REPORTS);
        Files.setPosixFilePermissions(
                Files.writeString(project.resolve("mvn"), maven),
                PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void everyKindOfSkipFailsTheRun() throws Exception {
        Outcome outcome =
                run("maven", "quick", "BeforeAllIT", "DisabledIT", "MethodsIT", "PassesIT");

        assertThat(outcome.unlisted())
                .containsExactly(
                        "quick sample.BeforeAllIT#one",
                        "quick sample.BeforeAllIT#two",
                        "quick sample.DisabledIT#one",
                        "quick sample.DisabledIT#two",
                        "quick sample.MethodsIT#assumes",
                        "quick sample.MethodsIT#disabled",
                        "quick sample.MethodsIT#clients");
        assertThat(outcome.output()).contains("no browser", "needs a tool", "no client");
        assertThat(outcome.code()).isEqualTo(1);
    }

    @Test
    void anEntryAllowsOnlyItsOwnRunAndTests() throws Exception {
        allow(
                "quick sample.B*IT a reason",
                "quick sample.DisabledIT#one a reason",
                "thorough sample.DisabledIT a reason");

        assertThat(run("maven", "quick", "BeforeAllIT", "DisabledIT").unlisted())
                .containsExactly("quick sample.DisabledIT#two");
    }

    @Test
    void listedSkipsPassAndReportsOfAnEarlierRunDoNotCount() throws Exception {
        allow("thorough sample.DisabledIT a reason");
        String earlier = "TEST-sample.MethodsIT.xml";
        Path stale =
                Files.copy(
                        SAMPLES.resolve("MethodsIT.xml"),
                        project.resolve(REPORTS).resolve(earlier));
        Files.setLastModifiedTime(stale, FileTime.fromMillis(0));

        Outcome outcome = run("maven", "thorough", "DisabledIT", "PassesIT");

        assertThat(outcome.output()).contains("allowed: a reason");
        assertThat(outcome.code()).isZero();
    }

    @Test
    void aRunThatFailsOrRunsNoTestFails() throws Exception {
        assertThat(run("maven", "quick").output()).contains("no test report");
        assertThat(run("maven", "quick", "PassesIT", "missing").code()).isEqualTo(7);
    }

    @Test
    void aFailedTestFailsTheRunAlthoughMavenIgnoresIt() throws Exception {
        assertThat(run("maven", "quick", "FailsIT", "PassesIT").code()).isEqualTo(1);
        assertThat(Files.readAllLines(project.resolve("results")))
                .containsExactly(
                        "ran 4",
                        "failed sample.FailsIT#asserts: expected 1",
                        "failed sample.FailsIT#crashes: closed");
    }

    @Test
    void aStepThatIsLeftOutMustBeListedWithAReason() throws Exception {
        assertThat(run("skip", "container-engine", "dockerd does not start").code()).isZero();
        assertThat(run("skip", "java-25", "not found").code()).isEqualTo(1);
        allow("script java-25");
        assertThat(run("skip", "java-25", "not found").output())
                .contains("needs a run, a name and a reason");
    }

    private void allow(String... lines) throws IOException {
        Files.write(project.resolve(".ci/allowed-skips"), List.of(lines));
    }

    private Outcome run(String script, String... arguments) throws Exception {
        Stream<String> program = Stream.of(project.resolve(".ci").resolve(script).toString());
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(program, Stream.of(arguments)).toList())
                        .redirectErrorStream(true);
        builder.environment().remove("NEXTVAL_ALLOWED_SKIPS");
        builder.environment().put("CI_RESULTS", project.resolve("results").toString());
        builder.environment().put("SAMPLES", SAMPLES.toString());
        builder.environment()
                .put(
                        "PATH",
                        project
                                + ":"
                                + System.getProperty("java.home")
                                + "/bin:"
                                + System.getenv("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
