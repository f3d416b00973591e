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
import java.nio.file.Path;

/**
 * The records of the release check and their verdict, in a repository with a copy of the scripts.
 * Each part has one step, which the test chooses.
 */
@Timeout(60)
@Tag("thorough")
class VerdictTest {
    private static final String FUNCTIONS =
            """
            commit() { git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m "$1"; }
            run() (
                part=$1 work=$(mktemp -d "$PWD/.git/work.XXXXXX")
                set -euo pipefail
                source .ci/parts
                begin_part
                step "a step" "${@:2}"
                end_part $failed
            ) >/dev/null
            """;

    @TempDir Path project;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void passEveryPartButPackaging() throws Exception {
        Outcome outcome =
                bash(
                        """
                        git init -q && mkdir .ci && cp "$ROOT/.gitignore" .
                        cp "$ROOT"/.ci/{parts,verdict,skip,Skips.java,allowed-skips} .ci
                        git add . && commit one
                        for part in first system integrations faults; do run $part env true || exit; done
                        """);
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    @Test
    void passesOnceEveryPartHasPassed() throws Exception {
        assertFails(
                "",
                "packaging +it has not run on this commit; check it out, and run .ci/run packaging");

        Outcome outcome = bash("run packaging eval 'echo ran 7 >>$CI_RESULTS'; .ci/verdict");

        assertThat(outcome.output())
                .containsPattern("packaging .* 7 tests  ok")
                .contains("has passed");
        assertThat(outcome.code()).isZero();
    }

    @Test
    void aLaterFailureOrAnUnfinishedRunReplacesAPass() throws Exception {
        assertFails("run packaging true; run packaging false", "packaging +it has failed");
        assertFails("run packaging true; run packaging exit", "packaging +it has not run");
    }

    @Test
    void failsForAStepThatThePartWasAllowedToSkip() throws Exception {
        assertFails(
                "run packaging .ci/skip container-engine 'dockerd does not start'",
                "packaging +skipped script container-engine: dockerd does not start");
    }

    @Test
    void theRecordsOfAnotherCommitDoNotCount() throws Exception {
        assertFails(
                "run packaging true; commit two",
                "first +it has not run on this commit, only on \\p{XDigit}{9}");
        assertThat(bash(".ci/verdict HEAD~1").code()).isZero();
        assertFails(
                "for file in .ci/records/*; do cp $file ${file%-*}-$(git rev-parse HEAD); done",
                "is the record of another run");
    }

    @Test
    void aTreeThatIsDirtyAtTheStartOrAtTheEndDoesNotCount() throws Exception {
        String reason = "packaging +it has run only with uncommitted changes";
        assertFails("run packaging touch new", reason);
        assertFails("run packaging rm new", reason);
        assertThat(bash("cat .ci/records/packaging-*").output()).contains("DIRTY");
    }

    private void assertFails(String commands, String reason) throws Exception {
        Outcome outcome = bash(commands + "\n.ci/verdict");
        assertThat(outcome.output()).containsPattern(reason).contains("NOT passed");
        assertThat(outcome.code()).isEqualTo(1);
    }

    private Outcome bash(String commands) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-c", FUNCTIONS + commands)
                        .directory(project.toFile())
                        .redirectErrorStream(true);
        builder.environment().remove("CI_RECORDS");
        builder.environment().remove("NEXTVAL_ALLOWED_SKIPS");
        builder.environment().put("ROOT", SourceTree.ROOT.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
