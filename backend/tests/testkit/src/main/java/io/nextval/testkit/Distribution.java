package io.nextval.testkit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * The server distribution that the tests run: the directory in the system property {@code
 * nextval.distribution}, else the one that the build has left.
 */
public final class Distribution {
    private static final String PROPERTY = "nextval.distribution";
    private static final String RELEASED = "nextval.released";

    /** Quick to start and small, for three nodes and their test on two cores. */
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-Xmx384m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    // Inlining is a quarter of the compiler's work, and does not pay within
                    // seconds.
                    "-XX:C1MaxInlineSize=8",
                    // The default for C1 alone is so small that it causes full collections.
                    "-XX:ReservedCodeCacheSize=240m",
                    "-Dnextval.warmUp=false");

    private static @Nullable Distribution found;

    private final Path directory;
    private final List<String> classArchive;

    /** Replaces the archive, except with the shipped options; empty if there is none. */
    private final List<String> aotCache;

    private Distribution(Path directory, boolean tested) {
        this.directory = directory;
        // The previous release starts too few nodes to repay a training run.
        this.classArchive = tested ? ClassArchive.shipped(directory) : List.of();
        this.aotCache = tested ? ClassArchive.aheadOfTime(directory, mainJar()) : List.of();
    }

    /** The version that is tested. */
    public static synchronized Distribution find() {
        if (found == null) {
            found = at(given(), true);
        }
        return found;
    }

    /** The previous release: the directory in the system property {@code nextval.released}. */
    public static Optional<Distribution> released() {
        String given = System.getProperty(RELEASED, "");
        return given.isEmpty() ? Optional.empty() : Optional.of(at(Path.of(given), false));
    }

    private static Path given() {
        String given = System.getProperty(PROPERTY, "");
        return given.isEmpty() ? built() : Path.of(given);
    }

    private static Distribution at(Path directory, boolean tested) {
        if (!Files.isDirectory(directory.resolve("lib"))) {
            throw new IllegalStateException(
                    directory + " has no lib directory; `mvn package` makes a distribution");
        }
        try {
            return new Distribution(directory.toRealPath(), tested);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its JDBC driver, loaded apart from the one that the tests use. */
    public Driver driver() {
        try {
            URL[] jar = {jar("nextval-jdbc-").toUri().toURL()};
            ClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
            return ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The setting that gives nodes the shipped JVM options instead of those for tests. */
    public String shippedOptions() {
        return "@" + directory.resolve("conf").resolve("server.jvm.options");
    }

    public Path directory() {
        return directory;
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    /** The command that runs the server's main class with these arguments. */
    List<String> command(List<String> systemProperties, List<String> arguments) {
        boolean cached = !aotCache.isEmpty() && !systemProperties.contains(shippedOptions());
        List<String> options = new ArrayList<>(cached ? aotCache : classArchive);
        options.addAll(systemProperties);
        List<String> command = java(options);
        command.addAll(arguments);
        return command;
    }

    private List<String> java(List<String> options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        if (!options.contains(shippedOptions())) {
            command.addAll(JVM_OPTIONS);
        }
        command.addAll(options);
        command.add("-cp");
        command.add(mainJar().toString());
        command.add("io.nextval.server.Main");
        return command;
    }

    /** Its manifest names the other jars. */
    private Path mainJar() {
        return jar("nextval-cli-");
    }

    private Path jar(String name) {
        try (Stream<Path> jars = Files.list(directory.resolve("lib"))) {
            return jars.filter(jar -> jar.getFileName().toString().startsWith(name))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The latest build; that of an earlier version may still be there. */
    private static Path built() {
        Path target = SourceTree.DISTRIBUTION.resolve("target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> Files.isDirectory(file.resolve("lib")))
                    .max(
                            Comparator.comparingLong(
                                    file -> file.resolve("lib").toFile().lastModified()))
                    .orElse(target);
        } catch (IOException e) {
            throw new UncheckedIOException("`mvn package` makes a distribution in " + target, e);
        }
    }
}
