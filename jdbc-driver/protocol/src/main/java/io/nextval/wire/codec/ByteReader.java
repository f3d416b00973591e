package io.nextval.wire.codec;

import org.jspecify.annotations.Nullable;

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

    /** Supplies input that is too large for one buffer. */
    public interface Windows {
        /**
         * Returns a buffer that has at least {@code bytesMin} bytes of the input from an offset on,
         * between position 0 and its limit. It is valid until the next call.
         */
        ByteBuffer at(long offset, int bytesMin);
    }

    private final Function<String, ? extends RuntimeException> failure;
    private final boolean shortestOnly;
    private @Nullable Windows windows;
    private ByteBuffer buffer;
    private int end;

    /** The index in the buffer at which the input begins; negative in a later window. */
    private long origin;

    /** How many bytes of the input follow the current window. */
    private long beyond;

    /** How many calls of {@link #enter} have not been left. */
    private int depth;

    /** The last two different results of {@link #readName}. */
    private String lastName = "";

    private String earlierName = "";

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

    /** Reads the first {@code bytes} of an input of any size, one window at a time. */
    public ByteReader(
            Windows windows, long bytes, Function<String, ? extends RuntimeException> failure) {
        this(ByteBuffer.allocate(0), failure, true);
        this.windows = windows;
        beyond = bytes;
    }

    /** How many bytes were read, up to {@code Integer.MAX_VALUE}. */
    public int position() {
        return (int) Math.min(Integer.MAX_VALUE, buffer.position() - origin);
    }

    /** How many bytes are left, up to {@code Integer.MAX_VALUE}. */
    public int remaining() {
        return (int) Math.min(Integer.MAX_VALUE, left());
    }

    private long left() {
        return end - buffer.position() + (depth == 0 ? beyond : 0);
    }

    /** The owner's exception for what was just read, with the place. */
    public RuntimeException fail(String problem) {
        return failure.apply(problem + " at byte " + (buffer.position() - origin));
    }

    public void require(boolean condition, String problem) {
        if (!condition) {
            throw fail(problem);
        }
    }

    /** Narrows reading to the next {@code length} bytes; returns what {@link #leave} needs. */
    public int enter(int length) {
        if (beyond > 0) {
            need(length, "a part");
        }
        depth++;
        int outer = end;
        end = buffer.position() + length;
        return outer;
    }

    /** Ends what {@link #enter} began, all of which must have been read. */
    public void leave(int outer) {
        if (buffer.position() != end) {
            throw fail(remaining() + " bytes too many");
        }
        depth--;
        end = outer;
    }

    public int readByte(String what) {
        if (buffer.position() >= end) {
            slide(1, what);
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
        if ((long) count * bytesEach > left()) {
            throw fail(what + " " + count + " is more than " + left() + " bytes can hold,");
        }
        return count;
    }

    public UUID readUuid(String what) {
        need(16, what);
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    public String readText(int bytesMax, String what) {
        int length = readLength(bytesMax, what);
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

    /** Joins the name for an error message only if the length is not one valid byte. */
    private int readLength(int max, String what) {
        int first = buffer.position() < end ? buffer.get(buffer.position()) : -1;
        return first >= 0 && first <= max ? buffer.get() : (int) readUpTo(max, what + " length");
    }

    /**
     * As {@link #readText}, for a text that often repeats, such as the schema and the name in the
     * commands of one log entry. A repetition returns the same string, and so allocates nothing.
     */
    public String readName(int bytesMax, String what) {
        if (skips(earlierName, bytesMax)) {
            String found = earlierName;
            earlierName = lastName;
            lastName = found;
        } else if (!skips(lastName, bytesMax)) {
            earlierName = lastName;
            lastName = readText(bytesMax, what);
        }
        return lastName;
    }

    /** Skips the next text if it equals this one, is ASCII, and has a length of one byte. */
    private boolean skips(String text, int bytesMax) {
        int at = buffer.position();
        int length = text.length();
        if (length > bytesMax || end - at <= length || buffer.get(at) != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (buffer.get(at + 1 + i) != text.charAt(i)) {
                return false;
            }
        }
        buffer.position(at + 1 + length);
        return true;
    }

    /** Reads {@code length} raw bytes. */
    public byte[] readBytes(int length, String what) {
        need(length, what);
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private void need(int bytes, String what) {
        if (end - buffer.position() < bytes) {
            slide(bytes, what);
        }
    }

    /** Moves the window to the current position, so that it has the next bytes. */
    private void slide(int bytes, String what) {
        long left = left();
        if (windows == null || left < bytes) {
            throw fail(what + " is cut short");
        }
        origin -= buffer.position();
        buffer = windows.at(-origin, bytes);
        end = (int) Math.min(buffer.limit(), left);
        beyond = left - end;
    }
}
