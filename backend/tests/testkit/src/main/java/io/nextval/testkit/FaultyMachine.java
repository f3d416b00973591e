package io.nextval.testkit;

import io.nextval.authority.TestAuthority;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Injects disk and clock faults into one node process, through a preloaded library that the
 * system's C compiler builds. A fault stays in effect across restarts of the node. Thread-safe.
 */
public final class FaultyMachine {
    /** How the disk behaves. The codes are those of {@code faulty-machine.c}. */
    public enum Disk {
        HEALTHY(0),
        /** Each fsync takes 600 ms. */
        SLOW(1),
        /** No fsync returns until the disk is given another state. */
        HUNG(2),
        /** Each fsync fails with EIO. */
        FAILING(3),
        /** Each write to the data directory fails with ENOSPC. */
        FULL(4),
        /** Each fsync takes 2 s, which a node reports as overdue. */
        VERY_SLOW(5);

        private final long code;

        Disk(long code) {
            this.code = code;
        }
    }

    private static final VarHandle LONG =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    // Offsets in struct control.
    private static final int DISK = 0;
    private static final int DISK_HITS = 8;
    private static final int CLOCK_OFFSET_SECONDS = 16;
    private static final int CLOCK_HITS = 24;
    private static final int ARMED = 32;
    private static final int HANG_PATTERN = 40;
    private static final int CONTROL_BYTES = HANG_PATTERN + 256;

    private final ByteBuffer control;

    private FaultyMachine(ByteBuffer control) {
        this.control = control;
    }

    /** Whether this machine has a C compiler. */
    public static boolean isPossible() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "cc")));
    }

    /**
     * Takes effect at the node's next start.
     *
     * @param scratch a directory of the test, for the library and its control file
     */
    public static FaultyMachine attach(NodeProcess node, Path scratch) {
        try {
            Path file = Files.createTempFile(scratch, node.id() + "-", ".control");
            node.startBy(
                    List.of(
                            "env",
                            "LD_PRELOAD=" + compile("faulty-machine", scratch),
                            "FAULTY_CONTROL=" + file,
                            "FAULTY_DATA=" + node.address().data() + "/"));
            try (FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                return new FaultyMachine(
                        channel.map(FileChannel.MapMode.READ_WRITE, 0, CONTROL_BYTES));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Builds the resource {@code name.c} of this package as a shared library, once. */
    public static Path compile(String name, Path scratch) throws IOException {
        return compile(name, scratch.resolve(name + ".so"), List.of("-shared", "-fPIC", "-ldl"));
    }

    /** The same as a program. */
    static Path compileProgram(String name, Path scratch) throws IOException {
        return compile(name, scratch.resolve(name), List.of());
    }

    private static synchronized Path compile(String name, Path output, List<String> options)
            throws IOException {
        if (!Files.exists(output)) {
            Path source = output.resolveSibling(name + ".c");
            try (InputStream text = FaultyMachine.class.getResourceAsStream(name + ".c")) {
                Files.write(source, Objects.requireNonNull(text, name).readAllBytes());
            }
            Stream<String> command = Stream.of("cc", "-o", output.toString(), source.toString());
            TestAuthority.run(Stream.concat(command, options.stream()).toList());
        }
        return output;
    }

    public void disk(Disk state) {
        LONG.setVolatile(control, DISK, state.code);
    }

    /** Makes the whole disk hang from the next fsync of a path that matches this glob pattern. */
    public void hangAtFsyncOf(String pattern) {
        control.put(HANG_PATTERN, (pattern + '\0').getBytes(StandardCharsets.UTF_8));
        LONG.setVolatile(control, ARMED, 1L);
    }

    /** How many system calls a disk fault has delayed or failed so far. */
    public long diskHits() {
        return (long) LONG.getVolatile(control, DISK_HITS);
    }

    /** Sets the node's wall clock ahead of the real one, or behind it. */
    public void clockOffset(Duration offset) {
        LONG.setVolatile(control, CLOCK_OFFSET_SECONDS, offset.toSeconds());
    }

    /** How often the node has read a wrong time so far. */
    public long clockHits() {
        return (long) LONG.getVolatile(control, CLOCK_HITS);
    }
}
