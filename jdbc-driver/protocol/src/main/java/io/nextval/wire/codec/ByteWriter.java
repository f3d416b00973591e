package io.nextval.wire.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Function;

/**
 * A growing byte array and the primitives that frames, log entries and snapshots are made of:
 * unsigned LEB128, zigzag, big-endian fixed width, length-prefixed UTF-8. One thread at a time.
 */
public final class ByteWriter {
    /** The longest array that every JVM makes. */
    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 8;

    private final int bytesMax;
    private final Function<String, ? extends RuntimeException> failure;
    private byte[] bytes;
    private int size;

    /**
     * @param failure makes the exception for more bytes than an array can hold
     */
    public ByteWriter(int capacity, Function<String, ? extends RuntimeException> failure) {
        this(capacity, ARRAY_BYTES_MAX, failure);
    }

    ByteWriter(int capacity, int bytesMax, Function<String, ? extends RuntimeException> failure) {
        this.bytesMax = bytesMax;
        this.failure = failure;
        bytes = new byte[Math.max(capacity, 16)];
    }

    /** How many bytes are written. */
    public int size() {
        return size;
    }

    /** The backing array, valid until the next write; the first {@link #size} bytes count. */
    public byte[] array() {
        return bytes;
    }

    /** Empties the writer, and keeps its array. */
    public void clear() {
        size = 0;
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    public void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    /** Four bytes, big-endian. */
    public void writeFixedInt(int value) {
        reserve(4);
        for (int shift = 24; shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    /** Eight bytes, big-endian. */
    public void writeFixedLong(long value) {
        reserve(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    /** Unsigned LEB128: seven bits a byte, low ones first; a negative value takes ten bytes. */
    public void writeUnsigned(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    /** Zigzag, then LEB128: small magnitudes of either sign are short. */
    public void writeSigned(long value) {
        writeUnsigned((value << 1) ^ (value >> 63));
    }

    public void writeUuid(UUID value) {
        writeFixedLong(value.getMostSignificantBits());
        writeFixedLong(value.getLeastSignificantBits());
    }

    /** Length in bytes, then UTF-8. */
    public void writeText(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        writeUnsigned(utf8.length);
        writeBytes(utf8);
    }

    /** All of them, without a length. */
    public void writeBytes(byte[] value) {
        writeBytes(value, 0, value.length);
    }

    /** Some of them, without a length. */
    public void writeBytes(byte[] value, int from, int length) {
        reserve(length);
        System.arraycopy(value, from, bytes, size, length);
        size += length;
    }

    /**
     * Puts a length before what was written since {@code start}, where one byte was left free for
     * it. Nearly all commands are shorter than 128 bytes, so that nearly always the one byte is
     * enough.
     */
    public void closeLength(int start) {
        int length = size - start - 1;
        if (length < 0x80) {
            bytes[start] = (byte) length;
        } else {
            closeLongLength(start, length);
        }
    }

    private void closeLongLength(int start, int length) {
        int extra = 0;
        for (int rest = length >>> 7; rest != 0; rest >>>= 7) {
            extra++;
        }
        reserve(extra);
        System.arraycopy(bytes, start + 1, bytes, start + 1 + extra, length);
        size = start;
        writeUnsigned(length);
        size += length;
    }

    private void reserve(int more) {
        if (bytes.length - size < more) {
            grow(more);
        }
    }

    private void grow(int more) {
        long least = (long) size + more;
        if (least > bytesMax) {
            throw failure.apply("more than " + bytesMax + " bytes");
        }
        int capacity = (int) Math.min(Math.max(least, 2L * bytes.length), bytesMax);
        bytes = Arrays.copyOf(bytes, capacity);
    }
}
