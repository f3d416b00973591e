package io.nextval.wire.codec;

import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * The fields of one frame, read by one thread. No input leads to anything but a value or a {@link
 * WireException}, and nothing is allocated for a length that the frame does not hold.
 */
final class WireReader {
    private final ByteReader in;

    WireReader(ByteBuffer frame) {
        in = new ByteReader(frame, WireException::new, false);
    }

    int remaining() {
        return in.remaining();
    }

    int u8() {
        return in.readByte("frame");
    }

    boolean bool() {
        return in.readBoolean("flag");
    }

    int fixed32() {
        return in.readFixedInt("number");
    }

    /** 0 … 2^31-1. */
    int unsignedInt() {
        return (int) in.readUpTo(Integer.MAX_VALUE, "number");
    }

    /** 0 … 2^63-1. */
    long unsigned() {
        return in.readUpTo(Long.MAX_VALUE, "number");
    }

    /** 1 … 2^63-1. */
    long count() {
        long value = unsigned();
        if (value == 0) {
            throw in.fail("a count of 0");
        }
        return value;
    }

    long signed() {
        return in.readSigned("number");
    }

    int signedInt() {
        long value = signed();
        if (value != (int) value) {
            throw in.fail("number " + value + " has more than 32 bits");
        }
        return (int) value;
    }

    String string() {
        return in.readText(Integer.MAX_VALUE, "text");
    }

    UUID uuid() {
        return in.readUuid("UUID");
    }

    <E extends Enum<E>> E choice(E[] choices) {
        int code = u8();
        if (code >= choices.length) {
            throw new WireException(
                    "unknown " + choices[0].getDeclaringClass().getSimpleName() + " " + code);
        }
        return choices[code];
    }

    @Nullable Object value() {
        int tag = u8();
        return switch (tag) {
            case ValueTag.NULL -> null;
            case ValueTag.LONG -> signed();
            case ValueTag.STRING -> string();
            case ValueTag.BOOLEAN -> bool();
            case ValueTag.DECIMAL -> Values.decimal(string());
            case ValueTag.DOUBLE -> Double.longBitsToDouble(in.readFixedLong("number"));
            case ValueTag.INSTANT -> Values.instant(signed());
            default -> throw new WireException("unknown value tag " + tag);
        };
    }

    <T extends @Nullable Object> List<T> list(Function<WireReader, T> readItem) {
        return list(WireLimits.LIST_ITEMS_MAX, readItem);
    }

    <T extends @Nullable Object> List<T> list(int max, Function<WireReader, T> readItem) {
        int count = listLength(max);
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(readItem.apply(this));
        }
        return Collections.unmodifiableList(items);
    }

    /** Every item takes at least one byte, so a number above what is left is refused at once. */
    int listLength(int max) {
        return in.readCount(max, 1, "list length");
    }
}
