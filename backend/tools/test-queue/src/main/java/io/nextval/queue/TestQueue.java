package io.nextval.queue;

import io.nextval.queue.Plan.Start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Gives jobs to workers until none is left. {@code .ci/queue} starts it in the repository's root,
 * and finds the failed tests in the reports. Used by one thread.
 */
public final class TestQueue {
    private static final int EXIT_USAGE = 2;
    private static final Path DURATIONS = Path.of(".ci", "durations");

    /** Long enough for a job that has just started to show its load. */
    private static final long LOAD_INTERVAL_MILLIS = 3_000;

    private final Path root;
    private final List<String> java;
    private final List<Job> waiting;
    private final Map<WorkerProcess, Start> running = new HashMap<>();
    private final List<WorkerProcess> idle = new ArrayList<>();
    private final BlockingQueue<WorkerProcess> finished = new LinkedBlockingQueue<>();

    /**
     * @param java the program for the workers, and JVM options that override the suites'
     */
    TestQueue(Path root, List<String> java, List<Job> jobs) {
        this.root = root;
        this.java = java;
        this.waiting = new ArrayList<>(jobs);
    }

    /** Arguments: a {@link Selection}, a pattern for class names, the java program, its options. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path root = Path.of("").toAbsolutePath();
        Selection selection = Selection.valueOf(args[0].toUpperCase(Locale.ROOT));
        List<Suite> suites = List.of();
        String problem =
                "no class that matches " + args[1] + " has tests in the selection " + args[0];
        try {
            String names = Pattern.compile(args[1]).pattern();
            suites =
                    Suite.findAll(root, selection, Pattern.compile("(?:.*[./])?(?:" + names + ")"));
        } catch (PatternSyntaxException e) {
            problem = args[1] + " is not a regular expression: " + e.getDescription();
        }
        int classes = suites.stream().mapToInt(suite -> suite.classes().size()).sum();
        if (classes == 0) {
            System.err.println(problem + "; use a pattern such as '(Ticket|Keys)FaultIT'");
            System.exit(EXIT_USAGE);
        }
        System.out.println(
                "Test classes: " + classes + ". Reports: target/queue-reports of each module.");
        new TestQueue(root, List.of(args).subList(2, args.length), Plan.jobs(suites, durations()))
                .run();
    }

    private static Map<String, Integer> durations() throws IOException {
        Map<String, Integer> seconds = new HashMap<>();
        for (String line : Files.readAllLines(DURATIONS)) {
            if (!line.startsWith("#")) {
                String[] fields = line.split(" ", 2);
                seconds.put(fields[1], Integer.valueOf(fields[0]));
            }
        }
        return seconds;
    }

    void run() throws IOException, InterruptedException {
        int cores = Runtime.getRuntime().availableProcessors();
        double load = 1;
        while (!waiting.isEmpty() || !running.isEmpty()) {
            Optional<Start> next = Plan.next(waiting, List.copyOf(running.values()), cores, load);
            load = 1;
            if (next.isPresent()) {
                start(next.get());
                continue;
            }
            ProcessorTimes before = ProcessorTimes.read();
            WorkerProcess worker = finished.poll(LOAD_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            if (worker == null) {
                load = ProcessorTimes.read().loadSince(before);
            } else {
                retire(worker);
            }
        }
    }

    private void start(Start start) throws IOException {
        Job job = start.job();
        waiting.remove(job);
        WorkerProcess worker =
                idle.stream()
                        .filter(each -> each.suite().equals(job.suite()))
                        .findFirst()
                        .orElse(null);
        if (worker == null) {
            worker = new WorkerProcess(root, java, job.suite());
        }
        idle.remove(worker);
        running.put(worker, start);
        worker.start(job, finished::add);
    }

    /** Keeps the worker if a waiting job can use it. */
    private void retire(WorkerProcess worker) throws IOException, InterruptedException {
        running.remove(worker);
        idle.add(worker);
        for (WorkerProcess each : List.copyOf(idle)) {
            if (!each.isUsable()
                    || waiting.stream().noneMatch(job -> job.suite().equals(each.suite()))) {
                idle.remove(each);
                each.stop();
            }
        }
    }
}
