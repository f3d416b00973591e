package io.nextval.server.cli.spill;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Writes and reads the items of a {@link SpillFile}. */
public interface Codec<T> {

    /** Rows of texts. */
    Codec<List<String>> ROW =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, List<String> row) {
                    out.put((byte) row.size());
                    for (String cell : row) {
                        writeText(out, cell);
                    }
                }

                @Override
                public List<String> read(ByteBuffer in) {
                    String[] row = new String[Byte.toUnsignedInt(in.get())];
                    for (int i = 0; i < row.length; i++) {
                        row[i] = readText(in);
                    }
                    return Arrays.asList(row);
                }
            };

    /** Is called again with a larger buffer if the item does not fit. */
    void write(ByteBuffer out, T item);

    T read(ByteBuffer in);

    static void writeText(ByteBuffer out, String text) {
        if (text.isEmpty()) {
            out.put((byte) 0);
            return;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.put((byte) Math.min(bytes.length, 255));
        if (bytes.length >= 255) {
            out.putInt(bytes.length);
        }
        out.put(bytes);
    }

    static String readText(ByteBuffer in) {
        int length = Byte.toUnsignedInt(in.get());
        if (length == 0) {
            return "";
        }
        int bytes = length < 255 ? length : in.getInt();
        int from = in.position();
        in.position(from + bytes);
        return new String(in.array(), in.arrayOffset() + from, bytes, StandardCharsets.UTF_8);
    }
}
