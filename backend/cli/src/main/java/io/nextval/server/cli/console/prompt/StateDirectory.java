package io.nextval.server.cli.console.prompt;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;

/**
 * Locates the console's history file: {@code NEXTVAL_HISTORY} if set, otherwise {@code
 * nextval/history} in {@code XDG_STATE_HOME} or in {@code ~/.local/state}.
 */
final class StateDirectory {
    private static final Set<PosixFilePermission> FILE =
            PosixFilePermissions.fromString("rw-------");

    private static final Set<PosixFilePermission> DIRECTORY =
            PosixFilePermissions.fromString("rwx------");

    private StateDirectory() {}

    /**
     * Returns the file, created if missing and private to its owner; null if disabled or unusable.
     */
    static @Nullable Path history(Map<String, String> environment, @Nullable String home) {
        Path file = path(environment, home);
        if (file == null) {
            return null;
        }
        try {
            Path directory = file.toAbsolutePath().getParent();
            if (directory != null && !Files.isDirectory(directory)) {
                Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(DIRECTORY));
            }
            if (!Files.exists(file)) {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
            }
            if (!Files.isRegularFile(file)) {
                return null;
            }
            Files.setPosixFilePermissions(file, FILE);
            return file;
        } catch (IOException | UnsupportedOperationException e) {
            return null;
        }
    }

    private static @Nullable Path path(Map<String, String> environment, @Nullable String home) {
        String given = environment.get("NEXTVAL_HISTORY");
        if (given != null) {
            return given.isBlank() ? null : Path.of(given);
        }
        String state = environment.get("XDG_STATE_HOME");
        if (state != null && !state.isBlank()) {
            return Path.of(state, "nextval", "history");
        }
        return home == null ? null : Path.of(home, ".local", "state", "nextval", "history");
    }
}
