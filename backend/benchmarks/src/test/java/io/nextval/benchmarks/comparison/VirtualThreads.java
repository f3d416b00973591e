package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Compares virtual with platform threads, in a JVM of the JDK in {@code JAVA25_HOME}. */
final class VirtualThreads {

    private static final int CALLERS = 1_024;

    private VirtualThreads() {}

    static void measure(String url) throws IOException, InterruptedException {
        String home = Objects.requireNonNull(System.getenv("JAVA25_HOME"), "set JAVA25_HOME");
        List<String> command =
                Servers.java(
                        VirtualThreads.class,
                        List.of(
                                url,
                                System.getProperty("bench.page", ""),
                                "" + Boolean.getBoolean("bench.smoke")));
        command.set(0, Path.of(home, "bin", "java").toString());
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("the measurement of virtual threads failed");
        }
    }

    public static void main(String[] arguments) throws Exception {
        ExecutorService threads =
                (ExecutorService)
                        Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        try (Target virtual =
                        new Target(
                                "virtual threads",
                                true,
                                Nextval.sequences(arguments[0], "virtual", false),
                                threads);
                Target platform =
                        new Target(
                                "platform threads",
                                true,
                                Nextval.sequences(arguments[0], "platform", false))) {
            new Field(
                            new Page(Path.of(arguments[1])),
                            Boolean.parseBoolean(arguments[2]) ? Effort.SMOKE : Effort.FULL)
                    .compare(
                            "threads",
                            "callers | virtual threads | platform threads | ratio",
                            Page.format("%,d", CALLERS),
                            new Case(virtual, CALLERS, Target.COUNTERS),
                            new Case(platform, CALLERS, Target.COUNTERS));
            System.exit(virtual.failed() || platform.failed() ? 1 : 0);
        }
    }
}
