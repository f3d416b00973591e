package io.nextval.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.queue.Plan.Start;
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
                    900,
                    "long LeasesA",
                    30,
                    "long LeasesB",
                    40,
                    "brief One",
                    25,
                    "brief Two",
                    25);

    private static final Job MINUTES = new Job(LONG, List.of("Minutes"), "t", 200, false);
    private static final Job MOMENT = new Job(LONG, List.of("Moment"), "t", 5, false);
    private static final Job ALONE = new Job(LONG, List.of("Timed"), "t", 0, true);

    private static Suite suite(String module, TestClass... classes) {
        return new Suite(Path.of(module), List.of(), "", "t", List.of(classes));
    }

    @Test
    void ordersTheJobsOfAllModulesLongestFirstAfterThoseThatRunAlone() {
        assertThat(Plan.jobs(List.of(BRIEF, LONG), SECONDS))
                .map(job -> job.classes() + " " + job.tags() + (job.alone() ? ", alone" : ""))
                .containsExactly(
                        "[Timed] (t) & alone, alone",
                        "[Timed] (t) & !alone",
                        "[LeasesA, LeasesB] (t)",
                        "[One, Two] (t)",
                        "[Short] (t)",
                        "[New] (t)");
    }

    @Test
    void fillsIdleProcessorsOnlyWithShortJobs() {
        List<Job> waiting = List.of(MINUTES, MOMENT);
        Start main = new Start(MINUTES, false);
        Start filler = new Start(MOMENT, true);

        assertThat(Plan.next(waiting, List.of(main, filler), 2, 1)).contains(main);
        assertThat(Plan.next(waiting, List.of(main, main), 2, 0.9)).isEmpty();
        assertThat(Plan.next(waiting, List.of(main, main), 2, 0.3)).contains(filler);
        assertThat(Plan.next(waiting, List.of(main, main, filler), 2, 0)).isEmpty();
        assertThat(Plan.next(List.of(MINUTES), List.of(main, main), 2, 0)).isEmpty();
    }

    @Test
    void runsNothingBesideAJobThatRunsAlone() {
        Start alone = new Start(ALONE, false);

        assertThat(Plan.next(List.of(ALONE, MOMENT), List.of(new Start(MOMENT, false)), 2, 0))
                .isEmpty();
        assertThat(Plan.next(List.of(ALONE), List.of(), 2, 1)).contains(alone);
        assertThat(Plan.next(List.of(MOMENT), List.of(alone), 2, 0)).isEmpty();
    }
}
