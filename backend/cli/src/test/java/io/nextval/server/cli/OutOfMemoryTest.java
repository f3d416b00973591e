package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(30)
final class OutOfMemoryTest {
    @Test
    void onlyALackOfMemoryEndsTheProcessAndItNamesTheRemedy() {
        StringWriter err = new StringWriter();
        AtomicInteger halts = new AtomicInteger();
        Streams streams =
                new Streams(
                        new BufferedReader(Reader.nullReader()),
                        new PrintWriter(err),
                        new PrintWriter(err));
        Thread.UncaughtExceptionHandler handler =
                OutOfMemory.handler(streams, () -> halts.addAndGet(1));

        handler.uncaughtException(Thread.currentThread(), new IllegalStateException("other"));
        assertThat(halts).hasValue(0);
        handler.uncaughtException(
                Thread.currentThread(), new IllegalStateException(new OutOfMemoryError()));

        assertThat(halts).hasValue(1);
        assertThat(err.toString())
                .contains("IllegalStateException: other", "NEXTVAL_JAVA_OPTS=-Xmx");
    }
}
