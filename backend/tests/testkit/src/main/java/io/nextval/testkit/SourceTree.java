package io.nextval.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** The places in the repository that tests read, whichever module they run in. */
public final class SourceTree {
    public static final Path ROOT = root();
    public static final Path DOCS = ROOT.resolve("docs");
    public static final Path BACKEND = ROOT.resolve("backend");

    /** The module that builds the archive. */
    public static final Path DISTRIBUTION = BACKEND.resolve("distribution");

    /** The sources of the archive's scripts and configuration files. */
    public static final Path ASSEMBLY = DISTRIBUTION.resolve("src/main/assembly");

    /** The sources of the image, the Compose files and the Kubernetes manifests. */
    public static final Path DOCKER = DISTRIBUTION.resolve("docker");

    private SourceTree() {}

    private static Path root() {
        Path start = Path.of(System.getProperty("basedir", "")).toAbsolutePath().normalize();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory.resolve(".mvn"))) {
                return directory;
            }
        }
        throw new IllegalStateException(start + " is not inside the repository");
    }
}
