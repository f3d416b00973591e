package io.nextval.server.command.value;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * How much the state in a {@link Task.Transfer} counts toward the limits of its target group.
 *
 * @param heapBytes its total size for the memory budget
 */
public record TransferSize(
        long sequences,
        long keys,
        long grants,
        long accountBytes,
        long commentBytes,
        long heapBytes) {
    /** Far above what a group can hold, and low enough that sums do not overflow. */
    private static final long MAX = 1L << 40;

    public static final TransferSize NONE = new TransferSize(0, 0, 0, 0, 0, 0);

    public TransferSize plus(TransferSize more) {
        return new TransferSize(
                sequences + more.sequences,
                keys + more.keys,
                grants + more.grants,
                accountBytes + more.accountBytes,
                commentBytes + more.commentBytes,
                heapBytes + more.heapBytes);
    }

    public void write(ByteWriter out) {
        for (long number :
                new long[] {sequences, keys, grants, accountBytes, commentBytes, heapBytes}) {
            out.writeUnsigned(number);
        }
    }

    public static TransferSize read(ByteReader in) {
        return new TransferSize(
                in.readUpTo(MAX, "sequences"),
                in.readUpTo(MAX, "keys"),
                in.readUpTo(MAX, "grants"),
                in.readUpTo(MAX, "account bytes"),
                in.readUpTo(MAX, "comment bytes"),
                in.readUpTo(MAX, "heap bytes"));
    }
}
