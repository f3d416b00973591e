package io.nextval.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A JVM that runs the jobs of one suite, one at a time. Controlled by the queue's thread. */
final class WorkerProcess {
    private static final long EXIT_SECONDS_MAX = 30;

    private final Suite suite;
    private final Path directory;
    private final Process process;
    private final PrintWriter requests;
    private final BufferedReader output;
    private volatile boolean crashed;

    WorkerProcess(Path root, List<String> java, Suite suite) throws IOException {
        this.suite = suite;
        this.directory = root.resolve(suite.module());
        List<String> command = new ArrayList<>(List.of(java.get(0), "-ea"));
        command.addAll(suite.options());
        command.addAll(java.subList(1, java.size()));
        // The queue's own class path adds the worker and JUnit's launcher.
        command.addAll(
                List.of(
                        "-cp",
                        suite.classPath()
                                + File.pathSeparator
                                + System.getProperty("java.class.path")));
        command.add(Worker.class.getName());
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        requests = new PrintWriter(process.outputWriter(UTF_8), true);
        output = process.inputReader(UTF_8);
    }

    Suite suite() {
        return suite;
    }

    boolean isUsable() {
        return !crashed;
    }

    /** Returns at once. Another thread calls {@code whenDone}, also if the JVM exits. */
    void start(Job job, Consumer<WorkerProcess> whenDone) {
        requests.println(job.tags());
        requests.println(String.join(" ", job.classes()));
        new Thread(
                        () -> {
                            try {
                                await(job);
                            } finally {
                                whenDone.accept(this);
                            }
                        },
                        "worker-" + process.pid())
                .start();
    }

    private void await(Job job) {
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.endsWith(Worker.DONE)) {
                    return;
                }
                System.out.println(line);
            }
        } catch (IOException e) {
            System.out.println("cannot read the output of a worker: " + e);
        }
        crashed = true;
        reportCrash(job);
    }

    private void reportCrash(Job job) {
        process.destroyForcibly();
        String message =
                "the JVM exited with code "
                        + process.onExit().join().exitValue()
                        + " while it ran "
                        + job.classes();
        Report report = new Report(job.classes().get(0));
        report.failed("", 0, new IllegalStateException(message));
        try {
            report.write(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void stop() throws IOException, InterruptedException {
        requests.close();
        if (!process.waitFor(EXIT_SECONDS_MAX, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        output.close();
    }
}
