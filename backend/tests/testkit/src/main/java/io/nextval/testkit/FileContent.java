package io.nextval.testkit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The bytes of a file at one moment. Immutable; trailing zeros take no memory. */
public final class FileContent {
    public static final FileContent EMPTY = of(new byte[0]);

    private static final int SECTOR_BYTES = 512;

    /** A write of more sectors is torn at this many of them, spread evenly, and at the last. */
    private static final int TORN_SECTORS_MAX = 8;

    private final byte[] head;
    private final int length;
    private final int hash;

    private FileContent(byte[] bytes, int length) {
        int used = Math.min(bytes.length, length);
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        this.head = Arrays.copyOf(bytes, used);
        this.length = length;
        this.hash = 31 * Arrays.hashCode(head) + length;
    }

    public static FileContent of(byte[] bytes) {
        return new FileContent(bytes, bytes.length);
    }

    FileContent written(int offset, ByteBuffer bytes) {
        int end = offset + bytes.remaining();
        byte[] changed = Arrays.copyOf(head, Math.max(head.length, end));
        bytes.duplicate().get(changed, offset, bytes.remaining());
        return new FileContent(changed, Math.max(length, end));
    }

    FileContent truncated(int to) {
        return new FileContent(head, to);
    }

    /**
     * What a power loss may leave on the way from {@code synced} to this content: the changed
     * sectors up to one of them, with or without the new length, and all of them but one.
     */
    List<FileContent> tornFrom(FileContent synced) {
        int size = (length + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
        byte[] before = Arrays.copyOf(synced.head, size);
        byte[] after = Arrays.copyOf(head, size);
        int[] changed =
                IntStream.iterate(0, at -> at < size, at -> at + SECTOR_BYTES)
                        .filter(at -> !sameSector(before, after, at))
                        .toArray();
        int step = (changed.length + TORN_SECTORS_MAX - 1) / TORN_SECTORS_MAX;
        List<FileContent> torn = new ArrayList<>();
        for (int i = 0; i < changed.length; i++) {
            if (i % step == 0 || i == changed.length - 1) {
                int at = changed[i];
                byte[] cut = before.clone();
                System.arraycopy(after, 0, cut, 0, at);
                torn.add(new FileContent(cut, length));
                torn.add(new FileContent(cut, Math.max(at, synced.length)));
                byte[] hole = after.clone();
                System.arraycopy(before, at, hole, at, SECTOR_BYTES);
                torn.add(new FileContent(hole, length));
            }
        }
        return torn;
    }

    private static boolean sameSector(byte[] a, byte[] b, int at) {
        return Arrays.equals(a, at, at + SECTOR_BYTES, b, at, at + SECTOR_BYTES);
    }

    public String text() {
        return new String(head, StandardCharsets.UTF_8);
    }

    public void writeTo(Path file) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(head);
            out.setLength(length);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FileContent content
                && length == content.length
                && Arrays.equals(head, content.head);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return head.length + " of " + length + " bytes";
    }
}
