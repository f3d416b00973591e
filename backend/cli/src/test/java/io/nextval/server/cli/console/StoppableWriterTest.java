package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Results whose reader closes the output early. */
class StoppableWriterTest {
    @Test
    void stopsSoonAfterTheReaderClosesThePipe() throws IOException {
        PipedInputStream reader = new PipedInputStream();
        PrintWriter target =
                new PrintWriter(new PipedOutputStream(reader), true, StandardCharsets.UTF_8);
        StoppableWriter writer = new StoppableWriter(target, () -> false);
        writer.write("a row");
        writer.flush();
        assertThat(reader.readNBytes(5)).asString().isEqualTo("a row");
        reader.close();

        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 2_000; i++) {
                                writer.write("a row");
                            }
                        })
                .isInstanceOf(StoppableWriter.StoppedException.class);
    }
}
