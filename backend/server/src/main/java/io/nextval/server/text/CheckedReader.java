package io.nextval.server.text;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;

/**
 * Refuses a binary file, undecodable bytes, and a line that would fill the heap in {@code
 * readLine}. Not thread-safe.
 */
final class CheckedReader extends Reader {
    private static final int LINE_CHARS_MAX = 1 << 22;

    private final Closeable source;
    private final IOSupplier<Reader> opener;
    private final String name;
    private final String option;
    private @Nullable Reader text;
    private boolean readsLine;
    private long chars;
    private long line = 1;
    private long lineChars;
    private char before;

    /**
     * Calls the opener at the first read, because opening waits for input.
     *
     * @param option ends the advice for a wrong encoding; empty if no option can specify it
     */
    CheckedReader(Closeable source, IOSupplier<Reader> opener, String name, String option) {
        this.source = source;
        this.opener = opener;
        this.name = name;
        this.option = option;
    }

    BufferedReader buffered() {
        return new BufferedReader(this) {
            @Override
            public @Nullable String readLine() throws IOException {
                readsLine = true;
                try {
                    return super.readLine();
                } finally {
                    readsLine = false;
                }
            }
        };
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        if (text == null) {
            text = opener.get();
        }
        int count = text.read(target, from, length);
        long undecodableLine = 0;
        for (int i = from; i < from + count; i++) {
            char c = target[i];
            if (chars++ < TextFile.NUL_FREE_CHARS && c == 0) {
                throw UnreadableTextException.notText(
                        name,
                        " Give an .xlsx workbook of documents by its path, without a pipe or gzip.");
            } else if (c == '\r' || c == '\n') {
                line += c == '\n' && before == '\r' ? 0 : 1;
                lineChars = 0;
            } else if (++lineChars > LINE_CHARS_MAX && readsLine) {
                throw new UnreadableTextException(
                        name
                                + " has a line of more than "
                                + LINE_CHARS_MAX
                                + " characters; check that it is the right file");
            }
            if (undecodableLine == 0 && TextFile.isUndecodable(before, c)) {
                undecodableLine = line;
            }
            before = c;
        }
        // A binary file has undecodable bytes too, but another encoding would not help.
        if (undecodableLine > 0) {
            throw new UnreadableTextException(
                    name
                            + ", line "
                            + undecodableLine
                            + ", has bytes that are not valid in the expected encoding; save the"
                            + " text as UTF-8"
                            + option);
        }
        return count;
    }

    @Override
    public boolean ready() throws IOException {
        return text != null && text.ready();
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
