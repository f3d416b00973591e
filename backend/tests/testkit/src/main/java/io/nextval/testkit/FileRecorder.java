package io.nextval.testkit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Records the file operations and the outgoing traffic of node processes in one trace, through a
 * preloaded library ({@code file-recorder.c}). The test's thread.
 */
public final class FileRecorder implements AutoCloseable {
    /** What a record says. The library uses the same order for its codes. */
    public enum Type {
        /** A file was created; the bytes are its path. */
        CREATE,
        /** A directory was created; the bytes are its path. */
        MKDIR,
        /** The bytes were written at the offset {@code number}. */
        WRITE,
        /** The file's length was set to {@code number}. */
        TRUNCATE,
        /** An fsync returned. It covers the records before the position {@code number}. */
        SYNC,
        /** The bytes are the old and the new path, on two lines. */
        RENAME,
        /** The bytes are the path. */
        DELETE,
        /** The bytes were sent through a socket with the local port {@code number}. */
        SEND,
        /** A note of the test. */
        NOTE,
        /** A hard link was created; the bytes are as for a rename. */
        LINK
    }

    /** One record; {@code position} is its offset in the trace. */
    public record Event(long position, Type type, long inode, long number, ByteBuffer bytes) {
        public String text() {
            return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
        }
    }

    private static final int HEADER_BYTES = 4 * Long.BYTES;

    private final Path scratch;
    private final Path trace;
    private final List<NodeProcess> nodes = new ArrayList<>();

    /** Needs a C compiler, see {@link FaultyMachine#isPossible}. */
    public FileRecorder(Path scratch) throws IOException {
        this.scratch = scratch;
        this.trace = Files.createFile(scratch.resolve("trace"));
    }

    /** Starts a node that is recorded, also after its restarts. Does not wait until it serves. */
    public NodeProcess start(NodeAddress address, List<String> arguments, List<String> jvmOptions)
            throws IOException {
        NodeProcess node =
                new NodeProcess(
                        address, Distribution.find().command(jvmOptions, arguments), scratch);
        node.startBy(
                List.of(
                        "env",
                        "LD_PRELOAD=" + FaultyMachine.compile("file-recorder", scratch),
                        "RECORDER_TRACE=" + trace,
                        "RECORDER_DATA=" + address.data()));
        nodes.add(node);
        node.start();
        return node;
    }

    /** Appends a {@link Type#NOTE}. */
    @SuppressWarnings("EnumOrdinal") // the order is the format of the trace
    public void note(String text, long number) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer note =
                ByteBuffer.allocate(HEADER_BYTES + bytes.length).order(ByteOrder.nativeOrder());
        note.putLong(Type.NOTE.ordinal()).putLong(0).putLong(number).putLong(bytes.length);
        Files.write(trace, note.put(bytes).array(), StandardOpenOption.APPEND);
    }

    /** Reads the trace, after the nodes have stopped. */
    public void replay(Consumer<Event> events) throws IOException {
        try (FileChannel file = FileChannel.open(trace)) {
            ByteBuffer in = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
            in.order(ByteOrder.nativeOrder());
            while (in.hasRemaining()) {
                int position = in.position();
                Type type = Type.values()[(int) in.getLong()];
                long inode = in.getLong();
                long number = in.getLong();
                int length = (int) in.getLong();
                events.accept(
                        new Event(position, type, inode, number, in.slice(in.position(), length)));
                in.position(in.position() + length);
            }
        }
    }

    /** Kills the nodes that still run, which a finished recording has none of. */
    @Override
    public void close() {
        for (NodeProcess node : nodes) {
            if (node.alive()) {
                node.kill();
                System.out.println(node.tail(60));
            }
        }
    }
}
