package io.nextval.wire.codec;

import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The fields of one frame, written by one thread. */
final class WireWriter {
    /** Enough for the longest frame, however the array grows. */
    private static final int BYTES_MAX = 2 * WireLimits.FRAME_BYTES_MAX;

    private final ByteWriter out = new ByteWriter(64, BYTES_MAX, WireWriter::tooLong);

    WireWriter() {
        out.writeFixedInt(0); // the length, see toFrame
    }

    /** The whole frame with its length in front. */
    byte[] toFrame() {
        int length = out.size() - WireLimits.LENGTH_BYTES;
        if (length > WireLimits.FRAME_BYTES_MAX) {
            throw tooLong(length + " bytes");
        }
        byte[] frame = out.toByteArray();
        ByteBuffer.wrap(frame).putInt(length);
        return frame;
    }

    private static WireException tooLong(String size) {
        return new WireException(
                "frame of "
                        + size
                        + " exceeds the limit of "
                        + WireLimits.FRAME_BYTES_MAX
                        + " bytes");
    }

    void u8(int value) {
        out.writeByte(value);
    }

    void bool(boolean value) {
        out.writeBoolean(value);
    }

    void fixed32(int value) {
        out.writeFixedInt(value);
    }

    /** A count or number that must not be negative. */
    void unsigned(long value) {
        if (value < 0) {
            throw new WireException("negative value " + value + " in an unsigned field");
        }
        out.writeUnsigned(value);
    }

    void signed(long value) {
        out.writeSigned(value);
    }

    void string(String value) {
        int at = 0;
        while (at < value.length()) {
            int character = value.codePointAt(at);
            if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
                throw new WireException("text with an unpaired surrogate cannot be sent");
            }
            at += Character.charCount(character);
        }
        out.writeText(value);
    }

    void uuid(UUID value) {
        out.writeUuid(value);
    }

    /**
     * The position is the code: enums of the wire grow only at their end, and golden frames hold
     * it.
     */
    @SuppressWarnings("EnumOrdinal")
    void choice(Enum<?> value) {
        u8(value.ordinal());
    }

    /** A value of a row or parameter: a tag byte, then the content. */
    void value(@Nullable Object value) {
        if (value == null) {
            u8(ValueTag.NULL);
        } else if (value instanceof Long number) {
            u8(ValueTag.LONG);
            signed(number);
        } else if (value instanceof Integer number) {
            u8(ValueTag.LONG);
            signed(number);
        } else if (value instanceof String text) {
            u8(ValueTag.STRING);
            string(text);
        } else if (value instanceof Boolean flag) {
            u8(ValueTag.BOOLEAN);
            bool(flag);
        } else if (value instanceof BigDecimal decimal) {
            u8(ValueTag.DECIMAL);
            string(Values.text(decimal));
        } else if (value instanceof Double number) {
            u8(ValueTag.DOUBLE);
            out.writeFixedLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof Instant instant) {
            u8(ValueTag.INSTANT);
            signed(Values.micros(instant));
        } else {
            throw new WireException("a value of " + value.getClass().getName() + " cannot be sent");
        }
    }

    <T extends @Nullable Object> void list(List<T> items, BiConsumer<WireWriter, T> writeItem) {
        list(items, WireLimits.LIST_ITEMS_MAX, writeItem);
    }

    <T extends @Nullable Object> void list(
            List<T> items, int max, BiConsumer<WireWriter, T> writeItem) {
        if (items.size() > max) {
            throw new WireException("list of " + items.size() + " exceeds the limit of " + max);
        }
        out.writeUnsigned(items.size());
        for (T item : items) {
            writeItem.accept(this, item);
        }
    }
}
