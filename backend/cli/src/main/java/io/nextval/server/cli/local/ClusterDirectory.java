package io.nextval.server.cli.local;

import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The directory that holds the data and log files of a local cluster.
 *
 * @param temporary true if it was created for one run and is deleted afterwards
 */
public record ClusterDirectory(Path path, boolean temporary) {

    /** Creates the given directory if it is missing, or a temporary directory for null. */
    public static ClusterDirectory of(@Nullable Path given) throws IOException {
        if (given == null) {
            return new ClusterDirectory(Files.createTempDirectory("nextval-"), true);
        }
        try {
            return new ClusterDirectory(Files.createDirectories(given).toRealPath(), false);
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA, "cannot use the directory " + given + ": " + e, e);
        }
    }

    public void deleteIfTemporary() {
        if (temporary) {
            try {
                delete(true);
            } catch (IOException e) {
                // The remaining files are in the system's temporary directory.
            }
        }
    }

    /** Empties a temporary directory. */
    void clear() throws IOException {
        if (!temporary) {
            throw new IllegalStateException(path + " is not a temporary directory");
        }
        delete(false);
    }

    private void delete(boolean withDirectory) throws IOException {
        Files.walkFileTree(
                path,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Files.delete(file);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(
                            Path directory, @Nullable IOException e) throws IOException {
                        if (e != null) {
                            throw e;
                        }
                        if (withDirectory || !directory.equals(path)) {
                            Files.delete(directory);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
    }
}
