package io.nextval.server.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.consensus.disk.Fsync;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/**
 * A data directory without POSIX semantics. Like the file system of Windows, the JDK's zip file
 * system has no POSIX or Unix attributes, and cannot open a directory as a channel.
 */
@Timeout(30)
final class DataDirectoryTest {
    @TempDir private Path temporary;

    @Test
    void keepsItsIncarnationOnAFileSystemThatIsNotPosix() throws IOException {
        try (FileSystem zip =
                FileSystems.newFileSystem(temporary.resolve("disk.zip"), Map.of("create", true))) {
            Path path = zip.getPath("/users/ann/data");
            UUID incarnation;
            try (DataDirectory directory = DataDirectory.open(path)) {
                assertThatThrownBy(() -> FileChannel.open(path).close())
                        .isInstanceOf(IOException.class);
                incarnation = directory.incarnation();
                Files.createDirectories(directory.raft().resolve("group"));
                directory.forget();
                assertThat(Files.exists(directory.raft())).isFalse();
            }
            try (DataDirectory directory = DataDirectory.open(path)) {
                assertThat(directory.incarnation()).isEqualTo(incarnation);
            }
        }
    }

    @Test
    void onlyWindowsOmitsTheFsyncOfDirectories() {
        assertThat(Fsync.isPosix(temporary))
                .isEqualTo(!System.getProperty("os.name").startsWith("Windows"));
    }
}
