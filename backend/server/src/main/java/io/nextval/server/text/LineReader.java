package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;

/** A reader whose {@link #readLine} refuses a line that could fill the heap. Not thread-safe. */
final class LineReader extends BufferedReader {
    static final int LINE_CHARS_MAX = 1 << 22;

    private final String name;

    /** Whether a line has just ended with a carriage return, to which a line feed may belong. */
    private boolean afterReturn;

    LineReader(Reader in, String name) {
        super(in);
        this.name = name;
    }

    @Override
    public @Nullable String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        int c = read();
        for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
            if (line.append((char) c).length() > LINE_CHARS_MAX) {
                throw new UnreadableTextException(
                        name
                                + " has a line of more than "
                                + LINE_CHARS_MAX
                                + " characters; check that it is the right file");
            }
        }
        afterReturn = c == '\r';
        return c < 0 && line.isEmpty() ? null : line.toString();
    }

    @Override
    public int read() throws IOException {
        boolean skips = afterReturn;
        afterReturn = false;
        int c = super.read();
        return skips && c == '\n' ? super.read() : c;
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        if (!afterReturn || length == 0) {
            return super.read(target, from, length);
        }
        int c = read();
        if (c < 0) {
            return -1;
        }
        target[from] = (char) c;
        return 1;
    }
}
