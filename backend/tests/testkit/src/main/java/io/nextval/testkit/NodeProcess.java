package io.nextval.testkit;

import io.nextval.timeouts.Timeouts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One server process that can be killed, paused and started again with the same arguments. Its
 * output is appended to two files. Used by one thread, the test's.
 */
public final class NodeProcess {
    private final NodeAddress address;
    private final Path out;
    private final Path err;
    private List<String> command;
    private @Nullable Process process;
    private boolean paused;
    private long outStart;
    private long errStart;

    NodeProcess(NodeAddress address, List<String> command, Path directory) {
        this.address = address;
        this.command = List.copyOf(command);
        this.out = directory.resolve(address.id() + ".out");
        this.err = directory.resolve(address.id() + ".err");
    }

    public String id() {
        return address.id();
    }

    public NodeAddress address() {
        return address;
    }

    /** What the next start runs. */
    void setCommand(List<String> command) {
        this.command = List.copyOf(command);
    }

    /** Prefixes the command with a wrapper, such as {@code env}, from the next start on. */
    public void startBy(List<String> other) {
        command = Stream.concat(other.stream(), command.stream()).toList();
    }

    /** Starts the process; does not wait until it serves. */
    public void start() {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException(id() + " runs already");
        }
        try {
            outStart = Files.exists(out) ? Files.size(out) : 0;
            errStart = Files.exists(err) ? Files.size(err) : 0;
            process =
                    new ProcessBuilder(command)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()))
                            .redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()))
                            .start();
            paused = false;
            Leftovers.watch(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills with signal 9, waits for the end, and returns the exit code (137). */
    public int kill() {
        process().destroyForcibly();
        return awaitExit(Duration.ofSeconds(60));
    }

    /** Asks the process to end (signal 15), waits for it, and returns the exit code. */
    public int terminate() {
        process().destroy();
        return awaitExit(Duration.ofSeconds(60));
    }

    /** Waits until the process has ended by itself, and returns the exit code. Scales the limit. */
    public int awaitExit(Duration limit) {
        try {
            if (!process().waitFor(Timeouts.scaled(limit).toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException(
                        id() + " has not ended within " + Timeouts.scaled(limit) + "\n" + tail(60));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        return process().exitValue();
    }

    /** Stops all threads of the process at once (SIGSTOP); its sockets stay open. */
    public void pause() {
        Signals.send("STOP", pid());
        paused = true;
    }

    /** Has the JVM write the stacks of all its threads to its standard output (SIGQUIT). */
    public void dumpThreads() {
        Signals.send("QUIT", pid());
    }

    /** Resumes a paused process (SIGCONT). */
    public void resume() {
        Signals.send("CONT", pid());
        paused = false;
    }

    /**
     * Limits the size of the process's files until its next start. This includes its output files,
     * which have tens of kilobytes.
     */
    public void limitFiles(long bytes) {
        Signals.limitFiles(bytes, pid());
    }

    /** Whether the process exists and is not paused. */
    public boolean running() {
        return !paused && alive();
    }

    /** Whether the process exists. */
    public boolean alive() {
        return process != null && process.isAlive();
    }

    public long pid() {
        return process().pid();
    }

    /** What the process wrote since its last start: its output, then its errors and its log. */
    public String log() {
        return read(out, outStart) + read(err, errStart);
    }

    private static String read(Path file, long from) {
        try {
            byte[] all = Files.readAllBytes(file);
            int start = (int) Math.min(from, all.length);
            return new String(all, start, all.length - start, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the process wrote to standard error since its last start. */
    public String errors() {
        return read(err, errStart);
    }

    /** Lets {@link #errors} and {@link #log} omit the errors and log lines so far. */
    void forgetErrors() {
        errStart = err.toFile().length();
    }

    /**
     * The warnings and errors in a node's log, without the slow calls that a busy machine causes.
     */
    public static List<String> complaints(String log) {
        return log.lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains("] SlowCalls: "))
                .toList();
    }

    /** The last lines of both outputs, for a failure report. */
    public String tail(int lines) {
        return "=== "
                + id()
                + " standard output\n"
                + tail(out, lines)
                + "\n=== "
                + id()
                + " standard error\n"
                + tail(err, lines);
    }

    private static String tail(Path file, int lines) {
        if (!Files.exists(file)) {
            return "(never started)";
        }
        try {
            List<String> all = Files.readAllLines(file);
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException e) {
            return "(" + e + ")";
        }
    }

    private Process process() {
        if (process == null) {
            throw new IllegalStateException(id() + " was never started");
        }
        return process;
    }

    /** Copies the data directory at one moment, as a file system's snapshot does. */
    public Path copyOfData(Path copy) throws IOException {
        pause();
        try (Stream<Path> files = Files.walk(address.data())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(address.data().relativize(file).toString()));
            }
        } finally {
            resume();
        }
        return copy;
    }
}
