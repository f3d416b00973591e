package io.nextval.server.cli.spill;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Writes and reads the items of a {@link SpillFile}. */
public interface Codec<T> {
    Codec<String> TEXT =
            new Codec<>() {
                @Override
                public void write(DataOutput out, String text) throws IOException {
                    writeText(out, text);
                }

                @Override
                public String read(DataInput in) throws IOException {
                    return readText(in);
                }
            };

    /** Rows of texts. */
    Codec<List<String>> ROW =
            new Codec<>() {
                @Override
                public void write(DataOutput out, List<String> row) throws IOException {
                    out.writeByte(row.size());
                    for (String cell : row) {
                        writeText(out, cell);
                    }
                }

                @Override
                public List<String> read(DataInput in) throws IOException {
                    String[] row = new String[in.readUnsignedByte()];
                    for (int i = 0; i < row.length; i++) {
                        row[i] = readText(in);
                    }
                    return Arrays.asList(row);
                }
            };

    void write(DataOutput out, T item) throws IOException;

    T read(DataInput in) throws IOException;

    /** Unlike {@link DataOutput#writeUTF}, has no limit on the length. */
    static void writeText(DataOutput out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeByte(Math.min(bytes.length, 255));
        if (bytes.length >= 255) {
            out.writeInt(bytes.length);
        }
        out.write(bytes);
    }

    static String readText(DataInput in) throws IOException {
        int length = in.readUnsignedByte();
        if (length == 0) {
            return "";
        }
        byte[] bytes = new byte[length < 255 ? length : in.readInt()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
