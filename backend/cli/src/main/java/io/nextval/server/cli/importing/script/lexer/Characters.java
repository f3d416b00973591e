package io.nextval.server.cli.importing.script.lexer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.Reader;

/** A character stream with lookahead. Each line ends with a line feed. */
public final class Characters {
    public static final int END = -1;

    /** The lookahead of {@link #peek(int)}, and the size of the sample for dialect detection. */
    public static final int AHEAD = 1 << 16;

    private static final int WORD_AHEAD = 64;

    private final Reader in;
    private final int ahead;
    private final char[] buffer;
    private int at;
    private int end;
    private boolean ended;
    private boolean afterReturn;
    private long line;
    private @Nullable Words recorded;

    public Characters(Reader in) {
        this(in, AHEAD, 1);
    }

    /** Creates a stream with a smaller lookahead that starts at the given line number. */
    public Characters(Reader in, int ahead, long line) {
        this.line = line;
        this.in = in;
        this.ahead = ahead;
        this.buffer = new char[2 * ahead];
    }

    /** The number of the line that the next character is on. */
    public long line() {
        return line;
    }

    /** The next character; {@link #END} if there is none. */
    public int read() throws IOException {
        if (at == end && !fill(1)) {
            return END;
        }
        char c = buffer[at++];
        if (c == '\n') {
            line++;
        }
        if (recorded != null) {
            recorded.add(c);
        }
        return c;
    }

    /** Copies all further characters to {@code words}; null stops the recording. */
    void record(@Nullable Words words) {
        if (recorded != null) {
            recorded.add(' ');
        }
        recorded = words;
    }

    /** Peeks at the next characters after any spaces, up to a space or a semicolon. */
    String ahead() throws IOException {
        StringBuilder next = new StringBuilder();
        for (int i = 0;
                i < WORD_AHEAD
                        && peek(i) != END
                        && peek(i) != ';'
                        && (peek(i) > ' ' || next.length() == 0);
                i++) {
            if (peek(i) > ' ') {
                next.append((char) peek(i));
            }
        }
        return next.toString();
    }

    /** Returns the next character without consuming it. */
    public int peek() throws IOException {
        return at < end || fill(1) ? buffer[at] : END;
    }

    /** Peeks at the character at an offset, which must be less than {@link #AHEAD}. */
    int peek(int offset) throws IOException {
        return at + offset < end || fill(offset + 1) ? buffer[at + offset] : END;
    }

    /** Whether the input continues with this text. Consumes nothing. */
    boolean begins(String text) throws IOException {
        for (int i = 0; i < text.length(); i++) {
            if (peek(i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    void skip(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            read();
        }
    }

    /** Whether there is only space up to the end of the line. */
    boolean restIsBlank(int from) throws IOException {
        for (int i = from; i < ahead; i++) {
            int c = peek(i);
            if (c == '\n' || c == END) {
                return true;
            }
            if (c > ' ') {
                return false;
            }
        }
        return false;
    }

    /** Peeks at up to {@code count} characters. */
    public String upcoming(int count) throws IOException {
        fill(Math.min(count, ahead));
        return new String(buffer, at, Math.min(Math.min(count, ahead), end - at));
    }

    /** Buffers {@code count} characters; false if the text ends first. */
    private boolean fill(int count) throws IOException {
        while (end - at < count && !ended) {
            if (at > 0) {
                System.arraycopy(buffer, at, buffer, 0, end - at);
                end -= at;
                at = 0;
            }
            int read = in.read(buffer, end, buffer.length - end);
            ended = read < 0;
            end = withLineFeeds(end, end + Math.max(0, read));
        }
        return end - at >= count;
    }

    private int withLineFeeds(int from, int to) {
        int kept = from;
        for (int i = from; i < to; i++) {
            char c = buffer[i];
            if (c != '\n' || !afterReturn) {
                buffer[kept++] = c == '\r' ? '\n' : c;
            }
            afterReturn = c == '\r';
        }
        return kept;
    }
}
