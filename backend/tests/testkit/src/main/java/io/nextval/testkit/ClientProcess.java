package io.nextval.testkit;

import io.nextval.timeouts.Timeouts;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An application in a JVM of its own, on the class path of the tests. It exits when its standard
 * input is closed. Used by one thread, the test's.
 */
public final class ClientProcess implements AutoCloseable {
    private final Process process;
    private final Thread reader;

    /** Runs a main class. A background thread passes each line of its output to {@code lines}. */
    public ClientProcess(String main, List<String> arguments, Consumer<String> lines) {
        this(List.of(), main, arguments, lines);
    }

    /** The same with more options for its JVM. */
    public ClientProcess(
            List<String> options, String main, List<String> arguments, Consumer<String> lines) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path")));
        command.addAll(options);
        command.add(main);
        command.addAll(arguments);
        try {
            process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Leftovers.watch(process);
        reader = new Thread(() -> read(lines), "lines of " + main);
        reader.setDaemon(true);
        reader.start();
    }

    public boolean alive() {
        return process.isAlive();
    }

    /** Stops all its threads at once (SIGSTOP). */
    public void pause() {
        Signals.send("STOP", process.pid());
    }

    /** Resumes the process (SIGCONT). */
    public void resume() {
        Signals.send("CONT", process.pid());
    }

    /** Closes its standard input, waits for its exit, and returns the exit code. */
    public int end() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(Timeouts.seconds(90), TimeUnit.SECONDS)) {
                throw new IllegalStateException("has not ended although its input has");
            }
            reader.join(TimeUnit.SECONDS.toMillis(Timeouts.seconds(20)));
            return process.exitValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private void read(Consumer<String> lines) {
        try (BufferedReader from = process.inputReader(StandardCharsets.US_ASCII)) {
            for (String line = from.readLine(); line != null; line = from.readLine()) {
                lines.accept(line);
            }
        } catch (IOException e) {
            // the process was killed
        }
    }
}
