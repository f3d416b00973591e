package io.nextval.wire.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads what {@link ByteWriter} wrote and believes nothing: every length is checked against what is
 * there before anything is allocated. In log entries and snapshots there is exactly one way to
 * write each value; in frames, which others write too, a number may take more bytes than it must.
 * The failure that is thrown is its owner's. One thread at a time.
 */
public final class ByteReader {
    /** What {@link String} makes of bytes that are not UTF-8. */
    private static final char REPLACEMENT = '\uFFFD';

    private final ByteBuffer buffer;
    private final int origin;
    private final Function<String, ? extends RuntimeException> failure;
    private final boolean shortestOnly;
    private int end;

    /**
     * Reads the big-endian buffer, from its position on, which moves, to its limit.
     *
     * @param failure makes the exception for bytes that are not what they should be
     */
    public ByteReader(ByteBuffer buffer, Function<String, ? extends RuntimeException> failure) {
        this(buffer, failure, true);
    }

    /**
     * @param shortestOnly whether a number is refused that takes more bytes than it must
     */
    ByteReader(
            ByteBuffer buffer,
            Function<String, ? extends RuntimeException> failure,
            boolean shortestOnly) {
        this.buffer = buffer;
        this.failure = failure;
        this.shortestOnly = shortestOnly;
        origin = buffer.position();
        end = buffer.limit();
    }

    public int position() {
        return buffer.position() - origin;
    }

    public int remaining() {
        return end - buffer.position();
    }

    /** The owner's exception for what was just read, with the place. */
    public RuntimeException fail(String problem) {
        return failure.apply(problem + " at byte " + position());
    }

    public void require(boolean condition, String problem) {
        if (!condition) {
            throw fail(problem);
        }
    }

    /** Narrows reading to the next {@code length} bytes; returns what {@link #leave} needs. */
    public int enter(int length) {
        int outer = end;
        end = buffer.position() + length;
        return outer;
    }

    /** Ends what {@link #enter} began, all of which must have been read. */
    public void leave(int outer) {
        if (buffer.position() != end) {
            throw fail(remaining() + " bytes too many");
        }
        end = outer;
    }

    public int readByte(String what) {
        if (buffer.position() >= end) {
            throw fail(what + " is cut short");
        }
        return buffer.get() & 0xFF;
    }

    /** One byte within {@code 0…max}. */
    public int readByteUpTo(int max, String what) {
        int value = readByte(what);
        if (value > max) {
            throw fail(what + " is " + value + ", more than " + max + ",");
        }
        return value;
    }

    public boolean readBoolean(String what) {
        int value = readByte(what);
        if (value > 1) {
            throw fail(what + " is " + value + ", not 0 or 1,");
        }
        return value == 1;
    }

    public int readFixedInt(String what) {
        need(4, what);
        return buffer.getInt();
    }

    public long readFixedLong(String what) {
        need(8, what);
        return buffer.getLong();
    }

    public long readUnsigned(String what) {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int b = readByte(what);
            if (shift == 63 && b > 1) {
                throw fail(what + " has more than 64 bits");
            }
            value |= (long) (b & 0x7F) << shift;
            if (b < 0x80) {
                if (b == 0 && shift > 0 && shortestOnly) {
                    throw fail(what + " is not in its shortest form");
                }
                return value;
            }
        }
        throw fail(what + " has more than 64 bits");
    }

    public long readSigned(String what) {
        long value = readUnsigned(what);
        return (value >>> 1) ^ -(value & 1);
    }

    /** An unsigned number within {@code 0…max}. */
    public long readUpTo(long max, String what) {
        long value = readUnsigned(what);
        if (value < 0 || value > max) {
            throw fail(
                    what
                            + " "
                            + Long.toUnsignedString(value)
                            + " is more than the limit of "
                            + max
                            + ",");
        }
        return value;
    }

    /** A number of items that each take at least {@code bytesEach}, checked against the rest. */
    public int readCount(int max, int bytesEach, String what) {
        int count = (int) readUpTo(max, what);
        if ((long) count * bytesEach > remaining()) {
            throw fail(what + " " + count + " is more than " + remaining() + " bytes can hold,");
        }
        return count;
    }

    public UUID readUuid(String what) {
        need(16, what);
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    public String readText(int bytesMax, String what) {
        int length = (int) readUpTo(bytesMax, what + " length");
        byte[] utf8 = readBytes(length, what);
        String text = new String(utf8, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text; // a decoder, which tells whether that was sent, costs several times more
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString();
        } catch (CharacterCodingException e) {
            throw fail(what + " is not UTF-8");
        }
    }

    /** Reads {@code length} raw bytes. */
    public byte[] readBytes(int length, String what) {
        need(length, what);
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private void need(int bytes, String what) {
        if (remaining() < bytes) {
            throw fail(what + " is cut short");
        }
    }
}
