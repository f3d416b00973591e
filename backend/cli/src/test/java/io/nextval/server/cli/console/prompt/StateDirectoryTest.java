package io.nextval.server.cli.console.prompt;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

@Timeout(30)
final class StateDirectoryTest {
    @TempDir private Path directory = Path.of("");

    @Test
    void keepsTheHistoryForItsOwnerOnly() throws IOException {
        Path file = requireNonNull(StateDirectory.history(Map.of(), directory.toString()));
        assertThat(file).isEqualTo(directory.resolve(".local/state/nextval/history"));
        assertThat(permissions(file)).isEqualTo("rw-------");
        assertThat(permissions(directory.resolve(".local/state/nextval"))).isEqualTo("rwx------");
    }

    @Test
    void restrictsAFileThatOthersCouldRead() throws IOException {
        Path file = Files.createFile(directory.resolve("h"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(StateDirectory.history(Map.of("NEXTVAL_HISTORY", file.toString()), null))
                .isEqualTo(file);
        assertThat(permissions(file)).isEqualTo("rw-------");
    }

    @Test
    void takesThePathFromTheEnvironment() {
        String home = directory.toString();
        assertThat(StateDirectory.history(Map.of("XDG_STATE_HOME", home), "/nowhere"))
                .isEqualTo(directory.resolve("nextval/history"));
        assertThat(StateDirectory.history(Map.of("NEXTVAL_HISTORY", ""), home)).isNull();
        assertThat(StateDirectory.history(Map.of("NEXTVAL_HISTORY", "/dev/null/x"), home)).isNull();
        assertThat(StateDirectory.history(Map.of(), null)).isNull();
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
