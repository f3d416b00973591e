package io.nextval.server.state.accounts;

import io.nextval.server.command.value.Summary;
import io.nextval.wire.codec.ByteReader;

import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * A position in packed accounts. Unlike a {@link ByteReader}, it reads the array directly and can
 * skip bytes, because every draw and every settle reads such an array. One thread at a time.
 */
final class PackedInput {
    final byte[] bytes;
    private final Function<String, ? extends RuntimeException> failure;
    private int position;

    PackedInput(byte[] bytes, int position, Function<String, ? extends RuntimeException> failure) {
        this.bytes = bytes;
        this.position = position;
        this.failure = failure;
    }

    int position() {
        return position;
    }

    boolean hasMore() {
        return position < bytes.length;
    }

    void require(boolean condition, String problem) {
        if (!condition) {
            throw failure.apply(problem + " at byte " + position);
        }
    }

    /** Reads unsigned LEB128. Whether that is the shortest form is not checked. */
    long unsigned() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            require(position < bytes.length && shift < Long.SIZE, "a number is cut short");
            byte next = bytes[position++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    long signed() {
        long value = unsigned();
        return (value >>> 1) ^ -(value & 1);
    }

    int upTo(int max, String problem) {
        long value = unsigned();
        require(value >= 0 && value <= max, problem);
        return (int) value;
    }

    void skip(int length) {
        require(length <= bytes.length - position, "a text is cut short");
        position += length;
    }

    Summary summary() {
        ByteReader in =
                new ByteReader(ByteBuffer.wrap(bytes, position, bytes.length - position), failure);
        Summary summary = Summary.read(in);
        position += in.position();
        return summary;
    }
}
