package io.nextval.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Archives the classes of a distribution before the first test starts a node of it. */
final class ClassArchive {
    private static final long LIMIT_SECONDS = 240;
    private static final int FIRST_JAVA_WITH_AOT_CACHE = 25;
    private static final String JAVA_VERSION = System.getProperty("java.version");

    /**
     * With these, Java maps the cache without rewriting it, does not compile in advance what the
     * training run has compiled, and has half as many page faults.
     */
    private static final List<String> WITH_AOT_CACHE =
            List.of(
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0",
                    "-XX:-AOTReplayTraining",
                    "-XX:+UseTransparentHugePages",
                    "-Xlog:pagesize=off");

    private ClassArchive() {}

    /** Writes one file, and returns the JVM options that use it. */
    private interface Writer {
        List<String> write() throws IOException, InterruptedException;
    }

    /** The options for the archive of {@code nextval prepare}; none if that command fails. */
    static List<String> shipped(Path distribution) {
        Path archive = distribution.resolve("lib/classes-" + JAVA_VERSION + ".jsa");
        return locked(
                distribution,
                () -> {
                    run(List.of(distribution.resolve("bin/nextval").toString(), "prepare"));
                    return Files.exists(archive)
                            ? List.of("-XX:SharedArchiveFile=" + archive)
                            : List.of();
                });
    }

    /**
     * The options for an ahead-of-time cache, with which a cluster starts in a fifth less processor
     * time; none if this Java cannot write one. {@code bin/nextval} does not use such a cache,
     * because Java refuses to start if a user's options also name an archive or {@code -Xshare}.
     */
    static List<String> aheadOfTime(Path distribution, Path jar) {
        if (Runtime.version().feature() < FIRST_JAVA_WITH_AOT_CACHE) {
            return List.of();
        }
        Path cache = distribution.resolveSibling("classes-" + JAVA_VERSION + ".aot");
        return locked(
                distribution,
                () ->
                        isCurrent(cache, distribution) || train(cache, jar)
                                ? Stream.concat(
                                                WITH_AOT_CACHE.stream(),
                                                Stream.of("-XX:AOTCache=" + cache))
                                        .toList()
                                : List.of());
    }

    /** Every build gives its jars the same modification time, so this uses their change time. */
    private static boolean isCurrent(Path cache, Path distribution) throws IOException {
        if (!Files.exists(cache)) {
            return false;
        }
        FileTime written = Files.getLastModifiedTime(cache);
        try (Stream<Path> files = Files.list(distribution.resolve("lib"))) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                if (written.compareTo((FileTime) Files.getAttribute(jar, "unix:ctime")) < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean train(Path cache, Path jar) throws IOException, InterruptedException {
        Path unfinished = cache.resolveSibling(cache.getFileName() + ".new");
        boolean trained =
                run(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                // Java 25 confuses cached adapters, and warns on standard output.
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-AOTAdapterCaching",
                                "-XX:AOTCacheOutput=" + unfinished,
                                "-cp",
                                jar.toString(),
                                "io.nextval.server.cli.ClassArchiveTraining"));
        if (!trained || !Files.exists(unfinished)) {
            System.err.println(
                    "could not write "
                            + cache
                            + "; the nodes start more slowly, from the class archive");
            return false;
        }
        Files.move(unfinished, cache, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    private static synchronized List<String> locked(Path distribution, Writer writer) {
        Path lock = distribution.resolveSibling("class-archive.lock");
        try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE)) {
            channel.lock(); // one JVM writes the file while the others wait for it
            return writer.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static boolean run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        Leftovers.watch(process);
        if (!process.waitFor(Timeouts.seconds(LIMIT_SECONDS), TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        return process.waitFor() == 0;
    }
}
