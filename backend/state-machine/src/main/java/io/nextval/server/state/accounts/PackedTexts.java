package io.nextval.server.state.accounts;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.wire.codec.ByteWriter;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The keys or the reasons of some accounts, which stay packed until one is asked for. Immutable.
 *
 * <pre>
 * text := length of the prefix shared with the previous text | n, the remaining bytes
 * </pre>
 */
final class PackedTexts {
    private static final byte[] NO_TEXT = {};

    static final PackedTexts NONE = new PackedTexts(NO_TEXT, 0, 0);

    /** The maximum length of an idempotency key or a reason. */
    private static final int TEXT_BYTES_MAX =
            Math.max(CommandLimits.KEY_BYTES_MAX, CommandLimits.REASON_BYTES_MAX);

    private final byte[] bytes;
    private final int from;
    private final int to;

    private PackedTexts(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
    }

    /** Checks the lengths of so many texts, and skips them. */
    static PackedTexts read(PackedInput in, int count) {
        int from = in.position();
        int length = 0;
        for (int i = 0; i < count; i++) {
            int same = in.upTo(length, "a prefix that is longer than its text");
            length = same + in.upTo(TEXT_BYTES_MAX - same, "a text that is too long");
            in.skip(length - same);
        }
        return count == 0 ? NONE : new PackedTexts(in.bytes, from, in.position());
    }

    int size() {
        return to - from;
    }

    void write(ByteWriter out) {
        out.writeBytes(bytes, from, size());
    }

    Reader reader() {
        return new Reader();
    }

    /** Unpacks the texts in their order. */
    final class Reader {
        private final PackedInput in = new PackedInput(bytes, from, BrokenStateException::new);
        private byte[] text = NO_TEXT;
        private int length;

        void skip() {
            int same = (int) in.unsigned();
            length = same + (int) in.unsigned();
            text = length > text.length ? Arrays.copyOf(text, length) : text;
            System.arraycopy(bytes, in.position(), text, same, length - same);
            in.skip(length - same);
        }

        String next() {
            skip();
            return new String(text, 0, length, StandardCharsets.UTF_8);
        }
    }

    /** Packs texts in their order. */
    static final class Builder {
        private final ByteWriter out;
        private byte[] before = NO_TEXT;
        private int lengthBefore;

        Builder(int capacity) {
            out = new ByteWriter(capacity, BrokenStateException::new);
        }

        void add(String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            add(utf8, utf8.length);
        }

        private void add(byte[] text, int length) {
            int same = Arrays.mismatch(before, 0, lengthBefore, text, 0, length);
            same = same < 0 ? length : same;
            out.writeUnsigned(same);
            out.writeUnsigned(length - same);
            out.writeBytes(text, same, length - same);
            before = text;
            lengthBefore = length;
        }

        /** Only the first of these texts gets another predecessor, so the others are copied. */
        void addAll(PackedTexts texts) {
            if (texts.size() == 0) {
                return;
            }
            Reader reader = texts.reader();
            reader.skip();
            add(reader.text, reader.length);
            out.writeBytes(texts.bytes, reader.in.position(), texts.to - reader.in.position());
            while (reader.in.position() < texts.to) {
                reader.skip();
            }
            before = reader.text;
            lengthBefore = reader.length;
        }

        PackedTexts build() {
            return new PackedTexts(out.array(), 0, out.size());
        }
    }
}
