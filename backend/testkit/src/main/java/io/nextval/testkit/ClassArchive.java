package io.nextval.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Has {@code nextval prepare} run in a distribution before the first test starts a node of it. */
final class ClassArchive {
    private static final long LIMIT_SECONDS = 240;

    private ClassArchive() {}

    /** The option for JVMs that are to use it; none for a version that has no such command. */
    static synchronized List<String> options(Path distribution) {
        Path archive =
                distribution.resolve("lib/classes-" + System.getProperty("java.version") + ".jsa");
        Path lock = distribution.resolveSibling("class-archive.lock");
        try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE)) {
            channel.lock(); // one JVM writes the archive while the others wait for it
            prepare(distribution);
            return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static void prepare(Path distribution) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(distribution.resolve("bin/nextval").toString(), "prepare")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        Leftovers.watch(process);
        if (!process.waitFor(Timeouts.seconds(LIMIT_SECONDS), TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
