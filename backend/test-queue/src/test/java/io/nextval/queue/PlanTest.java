package io.nextval.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.queue.Suite.TestClass;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The order of the jobs, and how many run at a time. */
class PlanTest {
    private static final Suite LONG =
            suite(
                    "long",
                    new TestClass("Short", false, false),
                    new TestClass("Timed", true, false),
                    new TestClass("LeasesA", false, true),
                    new TestClass("New", false, false),
                    new TestClass("LeasesB", false, true));
    private static final Suite BRIEF =
            suite("brief", new TestClass("One", false, false), new TestClass("Two", false, false));
    private static final Map<String, Integer> SECONDS =
            Map.of(
                    "long Short",
                    10,
                    "long Timed",
                    200,
                    "long LeasesA",
                    30,
                    "long LeasesB",
                    40,
                    "brief One",
                    25,
                    "brief Two",
                    25);

    private static Suite suite(String module, TestClass... classes) {
        return new Suite(Path.of(module), List.of(), "", "t", List.of(classes));
    }

    @Test
    void ordersTheJobsOfAllModulesLongestFirstAndThoseThatRunAloneLast() {
        assertThat(Plan.jobs(List.of(BRIEF, LONG), SECONDS))
                .map(job -> job.classes() + " " + job.tags() + (job.alone() ? ", alone" : ""))
                .containsExactly(
                        "[Timed] (t) & !alone",
                        "[LeasesA, LeasesB] (t)",
                        "[One, Two] (t)",
                        "[Short] (t)",
                        "[New] (t)",
                        "[Timed] (t) & alone, alone");
    }

    @Test
    void runsMoreJobsThanCoresOnlyWhileTheProcessorsAreIdle() {
        Job job = new Job(BRIEF, List.of("One"), "t", 1, false);

        assertThat(Plan.admits(job, List.of(job), 2, 1)).isTrue();
        assertThat(Plan.admits(job, List.of(job, job), 2, 0.9)).isFalse();
        assertThat(Plan.admits(job, List.of(job, job), 2, 0.3)).isTrue();
        assertThat(Plan.admits(job, List.of(job, job, job, job), 2, 0)).isFalse();
    }

    @Test
    void runsNothingBesideAJobThatRunsAlone() {
        Job job = new Job(BRIEF, List.of("One"), "t", 1, false);
        Job alone = new Job(LONG, List.of("Timed"), "t", 1, true);

        assertThat(Plan.admits(alone, List.of(job), 2, 0)).isFalse();
        assertThat(Plan.admits(alone, List.of(), 2, 1)).isTrue();
        assertThat(Plan.admits(job, List.of(alone), 2, 0)).isFalse();
    }
}
