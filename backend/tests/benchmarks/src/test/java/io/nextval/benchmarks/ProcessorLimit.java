package io.nextval.benchmarks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A control group that limits the processor time of one process, as {@code docker run --cpus} does.
 * Requires Linux and root.
 */
final class ProcessorLimit implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(ROOT.resolve("cgroup.controllers"));
    private static final long PERIOD_MICROS = 100_000;

    /** The first has the limit. Version 1 of control groups may count the time in another one. */
    private final List<Path> groups = new ArrayList<>();

    ProcessorLimit(String name) throws IOException {
        for (String controller : UNIFIED ? List.of("") : List.of("cpu", "cpuacct")) {
            groups.add(
                    Files.createDirectories(ROOT.resolve(controller).toRealPath().resolve(name)));
        }
    }

    /** A command that runs its arguments in this control group. */
    List<String> launcher() {
        String join =
                groups.stream()
                        .map(group -> "echo $$ > '" + group + "/cgroup.procs' && ")
                        .collect(Collectors.joining());
        return List.of("sh", "-c", join + "exec \"$@\"", "sh");
    }

    void set(double processors) throws IOException {
        long quota = Math.round(processors * PERIOD_MICROS);
        Files.writeString(
                groups.get(0).resolve(UNIFIED ? "cpu.max" : "cpu.cfs_quota_us"),
                Long.toString(quota));
    }

    void lift() throws IOException {
        set(Runtime.getRuntime().availableProcessors());
    }

    /** For how long the limit has stopped the process so far, summed over the processors. */
    double throttledSeconds() throws IOException {
        for (String line : Files.readAllLines(groups.get(0).resolve("cpu.stat"))) {
            if (line.startsWith(UNIFIED ? "throttled_usec " : "throttled_time ")) {
                return Long.parseLong(line.substring(line.indexOf(' ') + 1))
                        / (UNIFIED ? 1e6 : 1e9);
            }
        }
        throw new IOException("cpu.stat has no throttled time");
    }

    /** The processor time so far of a process's threads whose names match a regular expression. */
    static long threadNanos(long pid, String names) throws IOException {
        long nanos = 0;
        try (DirectoryStream<Path> threads =
                Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                try {
                    if (Files.readString(thread.resolve("comm")).strip().matches(names)) {
                        String times = Files.readString(thread.resolve("schedstat"));
                        nanos += Long.parseLong(times.substring(0, times.indexOf(' ')));
                    }
                } catch (NoSuchFileException ended) {
                    // Only threads without work end.
                }
            }
        }
        return nanos;
    }

    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            Files.deleteIfExists(group);
        }
    }
}
