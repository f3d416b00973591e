package io.nextval.queue;

import io.nextval.queue.Suite.TestClass;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Decides which jobs there are, in which order, and when the next one starts. Stateless. */
final class Plan {
    /** A shorter suite is one job, because each further JVM loads its frameworks again. */
    private static final int SPLIT_SECONDS_MIN = 180;

    /** Below this processor load, the running jobs are taken to be waiting. */
    private static final double IDLE_LOAD = 0.7;

    private Plan() {}

    /**
     * The jobs, longest first, and then those that run alone. Each selected test is in exactly one.
     *
     * @param seconds the known durations, by the module and the class with a space between them
     */
    static List<Job> jobs(List<Suite> suites, Map<String, Integer> seconds) {
        List<Job> jobs = new ArrayList<>();
        for (Suite suite : suites) {
            List<TestClass> all = suite.classes();
            if (seconds(suite, all, seconds) < SPLIT_SECONDS_MIN) {
                add(jobs, suite, all, seconds);
            } else {
                add(jobs, suite, all.stream().filter(TestClass::leases).toList(), seconds);
                all.stream()
                        .filter(each -> !each.leases())
                        .forEach(each -> add(jobs, suite, List.of(each), seconds));
            }
        }
        jobs.sort(Comparator.comparingInt(Job::seconds).reversed());
        for (Suite suite : suites) {
            List<TestClass> timed = suite.classes().stream().filter(TestClass::hasAlone).toList();
            if (!timed.isEmpty()) {
                jobs.add(new Job(suite, names(timed), "(" + suite.tags() + ") & alone", 0, true));
            }
        }
        return jobs;
    }

    /**
     * Whether the next job may start. One job runs per core, and up to twice as many while those
     * leave the processors idle.
     *
     * @param load the recent processor load from 0 to 1; 1 if it is unknown
     */
    static boolean admits(Job next, List<Job> running, int cores, double load) {
        if (next.alone() || running.stream().anyMatch(Job::alone)) {
            return running.isEmpty();
        }
        return running.size() < cores || (running.size() < 2 * cores && load < IDLE_LOAD);
    }

    private static void add(
            List<Job> jobs, Suite suite, List<TestClass> classes, Map<String, Integer> seconds) {
        if (!classes.isEmpty()) {
            String tags =
                    "("
                            + suite.tags()
                            + ")"
                            + (classes.stream().anyMatch(TestClass::hasAlone) ? " & !alone" : "");
            jobs.add(new Job(suite, names(classes), tags, seconds(suite, classes, seconds), false));
        }
    }

    private static int seconds(Suite suite, List<TestClass> classes, Map<String, Integer> seconds) {
        return classes.stream()
                .mapToInt(each -> seconds.getOrDefault(suite.module() + " " + each.name(), 0))
                .sum();
    }

    private static List<String> names(List<TestClass> classes) {
        return classes.stream().map(TestClass::name).toList();
    }
}
