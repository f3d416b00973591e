package io.nextval.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.wire.Frame;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Every frame is on the protocol's page. */
@Timeout(30)
class ProtocolPageTest {
    private final String page = Files.readString(Path.of("../../docs/internals/protocol.md"));

    ProtocolPageTest() throws IOException {}

    @Test
    void everyFrameIsDescribed() {
        for (Class<?> frame : Frame.class.getPermittedSubclasses()) {
            assertThat(page)
                    .containsPattern("(?m)^####? .*0x[0-9A-F]{2} " + frame.getSimpleName() + "\\b");
        }
    }
}
