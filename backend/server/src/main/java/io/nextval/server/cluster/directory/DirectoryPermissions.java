package io.nextval.server.cluster.directory;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restricts a data directory to its owner, because snapshots contain password verifiers. Called by
 * {@link DataDirectory#open}.
 */
final class DirectoryPermissions {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryPermissions.class);
    private static final Set<PosixFilePermission> OWNER =
            PosixFilePermissions.fromString("rwx------");

    /** The files of a {@link DataDirectory}, and those at the root of an empty file system. */
    private static final List<String> EXPECTED_FILES =
            List.of(
                    "lock",
                    "initial-password",
                    "node.properties",
                    "node.properties.tmp",
                    "incarnation.properties",
                    "incarnation.properties.tmp",
                    "raft",
                    "peers",
                    "peers.tmp",
                    "refused",
                    "lost+found");

    private DirectoryPermissions() {}

    /** Creates the directory if necessary, and sets mode 700 if the file system supports it. */
    static void create(Path directory) throws IOException {
        Files.createDirectories(directory);
        PosixFileAttributeView view =
                Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        if (view == null || OWNER.containsAll(view.readAttributes().permissions())) {
            return;
        }
        if (!isDedicated(directory)) {
            LOG.warn(
                    "the data directory {} is accessible to other users and contains unrelated"
                            + " files; choose a dedicated directory with --data",
                    directory);
            return;
        }
        restrict(directory);
    }

    /** Sets mode 700 if the file system supports it. */
    static void restrict(Path directory) {
        PosixFileAttributeView view =
                Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        try {
            if (view != null) {
                view.setPermissions(OWNER);
            }
        } catch (IOException e) {
            LOG.warn(
                    "the data directory {} is accessible to other users, and its permissions"
                            + " cannot be changed ({}); run chmod 700 on it",
                    directory,
                    e.toString());
        }
    }

    /** False for a shared directory such as /tmp. */
    private static boolean isDedicated(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> EXPECTED_FILES.contains(file.getFileName().toString()));
        }
    }
}
