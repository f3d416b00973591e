package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** A {@link ByteReader} over windows reads what one over a single buffer does. */
@Timeout(60)
final class FileWindowsTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7, 4_096})
    void readsValuesThatSpanWindows(int windowBytes) throws IOException {
        ByteWriter out = new ByteWriter(64, IllegalStateException::new);
        for (int i = 0; i < 20; i++) {
            out.writeSigned(-1L << (3 * i));
            out.writeFixedLong(i);
            out.writeFixedInt(i);
            out.writeBytes(new byte[] {1, 2, 3});
        }
        int bytes = out.size();
        out.writeFixedInt(-1);
        Path path = Files.write(directory.resolve("values"), out.toByteArray());

        try (FileWindows file = new FileWindows(path, windowBytes)) {
            ByteReader in = new ByteReader(file, bytes, IllegalStateException::new);
            for (int i = 0; i < 20; i++) {
                assertThat(in.readSigned("a")).isEqualTo(-1L << (3 * i));
                int outer = in.enter(12);
                assertThat(in.readFixedLong("b")).isEqualTo(i);
                assertThat(in.remaining()).isEqualTo(4);
                assertThat(in.readFixedInt("c")).isEqualTo(i);
                assertThatThrownBy(() -> in.readByte("d")).hasMessageStartingWith("d is cut short");
                in.leave(outer);
                assertThat(in.readBytes(3, "e")).containsExactly(1, 2, 3);
                assertThat(in.position() + in.remaining()).isEqualTo(bytes);
            }
            assertThatThrownBy(() -> in.readByte("f"))
                    .hasMessage("f is cut short at byte " + bytes);
        }
    }

    @Test
    void failsIfTheFileIsShorterThanExpected() throws IOException {
        Path path = Files.write(directory.resolve("short"), new byte[3]);
        try (FileWindows file = new FileWindows(path, 2)) {
            ByteReader in = new ByteReader(file, 8, IllegalStateException::new);
            assertThatThrownBy(() -> in.readFixedLong("a"))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageEndingWith("the file ends at byte 3");
        }
    }

    /** Each window has one long, its own offset, and zeros after it. */
    @Test
    void countsBeyondFourGibibytes() {
        ByteBuffer window = ByteBuffer.allocate(1 << 16);
        long bytes = 5L << 30;
        ByteReader in =
                new ByteReader(
                        (offset, bytesMin) -> window.clear().putLong(0, offset),
                        bytes,
                        IllegalStateException::new);
        assertThat(in.remaining()).isEqualTo(Integer.MAX_VALUE);
        long wrong = 0;
        for (long at = 0; at < bytes; at += window.capacity()) {
            wrong += in.readFixedLong("offset") == at ? 0 : 1;
            window.position(window.limit()); // skips the zeros
        }
        assertThat(wrong).isZero();
        assertThatThrownBy(() -> in.readByte("a")).hasMessage("a is cut short at byte " + bytes);
    }
}
