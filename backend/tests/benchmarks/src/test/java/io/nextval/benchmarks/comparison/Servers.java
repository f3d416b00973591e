package io.nextval.benchmarks.comparison;

import org.awaitility.Awaitility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The processes of one system. Each has a data directory and a log file, named after it. */
final class Servers implements AutoCloseable {
    static final int NODES = 3;

    private static final int RUN_MINUTES_MAX = 3;
    private static final Path OUTPUT = Path.of(System.getProperty("bench.output", "target"));

    private final Map<String, Process> processes = new HashMap<>();

    static Path directory(String name) throws IOException {
        return Files.createDirectories(OUTPUT.resolve("data").resolve(name));
    }

    /** The command that runs a class of this class path in its own JVM. */
    static List<String> java(Class<?> main, List<String> arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        List<String> command =
                new ArrayList<>(List.of(java, "-Xms2g", "-Xmx2g", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(arguments);
        return command;
    }

    /** Repeats an attempt until it returns without an exception. */
    static <T> T await(String what, Callable<T> attempt) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(45))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(attempt, unused -> true);
    }

    void start(String name, List<String> command) throws IOException {
        ProcessBuilder.Redirect log =
                ProcessBuilder.Redirect.appendTo(OUTPUT.resolve(name + ".log").toFile());
        processes.put(
                name,
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
    }

    /** Runs a program to its end, and returns what it has printed. Its exit code must be 0. */
    static String run(String name, List<String> command) {
        Path log = OUTPUT.resolve(name + ".log");
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            if (!process.waitFor(RUN_MINUTES_MAX, TimeUnit.MINUTES)) {
                process.destroyForcibly();
            }
            int code = process.waitFor();
            String output = Files.readString(log);
            if (code != 0) {
                throw new IOException("exit code " + code + ": " + output);
            }
            return output;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(name + " has failed", e);
        }
    }

    long pid(String name) {
        return Objects.requireNonNull(processes.get(name), name).pid();
    }

    /** Sends a signal, such as STOP or CONT. */
    void signal(String name, String signal) {
        run("kill", List.of("sh", "-c", "kill -" + signal + " " + pid(name)));
    }

    /** Sends SIGKILL and waits for the exit. */
    void kill(String name) {
        Objects.requireNonNull(processes.get(name), name).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        processes.keySet().forEach(this::kill);
    }
}
