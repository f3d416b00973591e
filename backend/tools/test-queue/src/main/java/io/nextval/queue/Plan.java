package io.nextval.queue;

import io.nextval.queue.Suite.TestClass;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which jobs there are, in which order, and when the next one starts. Stateless. */
final class Plan {
    /** A shorter suite is one job, because each further JVM loads its frameworks again. */
    private static final int SPLIT_SECONDS_MIN = 900;

    /** Below this processor load, the running jobs are taken to be waiting. */
    private static final double IDLE_LOAD = 0.75;

    private static final int FILLER_SECONDS_MAX = 40;

    /**
     * @param fillsIn whether the job runs beyond the one per core
     */
    record Start(Job job, boolean fillsIn) {}

    private Plan() {}

    /**
     * The jobs that run alone, and then the others, longest first. Each selected test is in exactly
     * one.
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
                jobs.add(
                        0, new Job(suite, names(timed), "(" + suite.tags() + ") & alone", 0, true));
            }
        }
        return jobs;
    }

    /**
     * The job to start now, if any. The longest ones run one per core. While they leave the
     * processors idle, up to half as many short ones fill in. A long job must not: it would still
     * run when the others are busy again, and a starved cluster needs much more processor time.
     *
     * @param waiting in the order of {@link #jobs}
     * @param load the recent processor load from 0 to 1; 1 if it is unknown
     */
    static Optional<Start> next(List<Job> waiting, List<Start> running, int cores, double load) {
        if (waiting.isEmpty() || running.stream().anyMatch(each -> each.job().alone())) {
            return Optional.empty();
        }
        Job first = waiting.get(0);
        long fillers = running.stream().filter(Start::fillsIn).count();
        if (first.alone() ? running.isEmpty() : running.size() - fillers < cores) {
            return Optional.of(new Start(first, false));
        }
        if (first.alone() || fillers >= Math.max(1, cores / 2) || load >= IDLE_LOAD) {
            return Optional.empty();
        }
        return waiting.stream()
                .filter(job -> job.seconds() <= FILLER_SECONDS_MAX)
                .findFirst()
                .map(job -> new Start(job, true));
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
