package io.nextval.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.wire.Frame;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Every frame is on one of the protocol's pages. */
@Timeout(30)
class ProtocolPageTest {
    private final String pages =
            Files.readString(Path.of("../docs/reference/protocol.md"))
                    + Files.readString(Path.of("../docs/reference/protocol-older-versions.md"));

    ProtocolPageTest() throws IOException {}

    @Test
    void everyFrameIsDescribed() {
        for (Class<?> frame : Frame.class.getPermittedSubclasses()) {
            assertThat(pages)
                    .containsPattern("(?m)^### .*0x[0-9A-F]{2} " + frame.getSimpleName() + "\\b");
        }
    }
}
