package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Decodes a stream, detecting its encoding from the first bytes. Not thread-safe. */
final class TextReader extends Reader {
    private static final int BLOCK_BYTES = 1 << 16;

    /** How invalid bytes are handled. */
    enum Mode {
        STRICT,
        /** The message names the option {@code --encoding}. */
        STRICT_WITH_OPTION,
        /** Each invalid byte becomes an unpaired surrogate. */
        KEEP_BYTES
    }

    private final InputStream in;
    private final String name;
    private final @Nullable Charset given;
    private final Mode mode;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK_BYTES).flip();
    private final CharBuffer held = CharBuffer.allocate(2).flip();
    private @Nullable CharsetDecoder decoder;
    private boolean ended;
    private long line = 1;
    private char before;

    TextReader(InputStream in, String name, @Nullable Charset given, Mode mode) {
        this.in = in;
        this.name = name;
        this.given = given;
        this.mode = mode;
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (held.hasRemaining()) {
            target[from] = held.get();
            return 1;
        }
        if (length == 1) {
            // A supplementary character needs two chars.
            held.clear();
            int count = decode(held);
            held.flip();
            if (count < 0) {
                return -1;
            }
            target[from] = held.get();
            return 1;
        }
        return decode(CharBuffer.wrap(target, from, length).slice());
    }

    private int decode(CharBuffer out) throws IOException {
        CharsetDecoder decoding = decoder == null ? begin() : decoder;
        while (out.position() == 0) {
            CoderResult result = decoding.decode(bytes, out, ended);
            if (result.isError()) {
                if (mode != Mode.KEEP_BYTES && out.position() == 0) {
                    throw undecodable(decoding.charset());
                }
                if (mode != Mode.KEEP_BYTES) {
                    break;
                }
                for (int i = result.length(); i > 0 && out.hasRemaining(); i--) {
                    out.put((char) (0xDC00 + (bytes.get() & 0xFF)));
                }
            } else if (result.isUnderflow() && out.position() == 0) {
                if (ended) {
                    return -1;
                }
                fill();
            }
        }
        if (mode != Mode.KEEP_BYTES) {
            countLines(out);
        }
        return out.position();
    }

    private void countLines(CharBuffer out) {
        for (int i = 0; i < out.position(); i++) {
            char c = out.get(i);
            if (c == '\r' || (c == '\n' && before != '\r')) {
                line++;
            }
            before = c;
        }
    }

    private CharsetDecoder begin() throws IOException {
        // Interactive input must not block: wait for more only within a possible byte order mark.
        fill();
        while (!ended
                && bytes.remaining() < EncodingDetector.BYTES
                && EncodingDetector.mayBeMark(bytes)) {
            fill();
        }
        EncodingDetector start = EncodingDetector.of(bytes, name);
        bytes.position(bytes.position() + start.markBytes());
        Charset charset = start.charset();
        if (start.markBytes() == 0 && given != null) {
            charset = given;
        }
        CharsetDecoder made =
                (charset == null ? StandardCharsets.UTF_8 : charset)
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT);
        decoder = made;
        return made;
    }

    private void fill() throws IOException {
        bytes.compact();
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        ended = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
    }

    private UnreadableTextException undecodable(Charset charset) {
        String what =
                name
                        + ", line "
                        + line
                        + String.format(
                                Locale.ROOT,
                                ": the byte %02X is not valid ",
                                bytes.get(bytes.position()))
                        + charset.name();
        if (!charset.equals(StandardCharsets.UTF_8)) {
            return new UnreadableTextException(what + "; save the file as UTF-8");
        }
        String option = mode == Mode.STRICT ? "" : ", or specify --encoding windows-1252";
        return new UnreadableTextException(
                what
                        + "; if the file is in windows-1252 (Latin-1) or another legacy encoding,"
                        + " save it"
                        + " as UTF-8"
                        + option);
    }

    @Override
    public boolean ready() throws IOException {
        return held.hasRemaining() || bytes.hasRemaining() || in.available() > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
