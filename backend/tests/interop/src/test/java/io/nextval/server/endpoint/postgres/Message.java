package io.nextval.server.endpoint.postgres;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A message of a client, encoded without the server's code.
 *
 * @param shown how a failed test prints it
 */
@SuppressWarnings("ArrayRecordComponent") // messages are not compared
record Message(char type, byte[] body, String shown) {
    static final Message SYNC = of('S');
    static final Message FLUSH = of('H');

    /** Strings end with a zero byte; numbers and bytes are written as they are. */
    static Message of(char type, Object... parts) {
        ByteBuffer body = ByteBuffer.allocate(Stream.of(parts).mapToInt(Message::sizeMax).sum());
        StringBuilder shown = new StringBuilder().append(type);
        for (Object part : parts) {
            if (part instanceof String text) {
                body.put(text.getBytes(StandardCharsets.UTF_8)).put((byte) 0);
                shown.append(" \"").append(text).append('"');
            } else if (part instanceof byte[] bytes) {
                body.put(bytes);
                shown.append(" x").append(HexFormat.of().formatHex(bytes));
            } else {
                if (part instanceof Character kind) {
                    body.put((byte) kind.charValue());
                } else if (part instanceof Short number) {
                    body.putShort(number);
                } else {
                    body.putInt((Integer) part);
                }
                shown.append(' ').append(part);
            }
        }
        return new Message(type, Arrays.copyOf(body.array(), body.position()), shown.toString());
    }

    private static int sizeMax(Object part) {
        return part instanceof String text
                ? 3 * text.length() + 1
                : part instanceof byte[] bytes ? bytes.length : Integer.BYTES;
    }

    static Message query(String sql) {
        return of('Q', sql);
    }

    static Message parse(String name, String sql, int... types) {
        List<Object> parts = new ArrayList<>(List.of(name, sql, (short) types.length));
        IntStream.of(types).forEach(parts::add);
        return of('P', parts.toArray());
    }

    /** With parameters and results in text format. */
    static Message bind(String portal, String statement, String... values) {
        return bind(
                portal,
                statement,
                List.of(),
                Stream.of(values).map(value -> value.getBytes(StandardCharsets.UTF_8)).toList(),
                List.of());
    }

    static Message bind(
            String portal,
            String statement,
            List<Integer> formats,
            List<byte[]> values,
            List<Integer> results) {
        List<Object> parts = new ArrayList<>(List.of(portal, statement, (short) formats.size()));
        formats.forEach(format -> parts.add(format.shortValue()));
        parts.add((short) values.size());
        values.forEach(value -> parts.addAll(List.of(value.length, value)));
        parts.add((short) results.size());
        results.forEach(format -> parts.add(format.shortValue()));
        return of('B', parts.toArray());
    }

    static Message describe(char kind, String name) {
        return of('D', kind, name);
    }

    static Message execute(String portal, int rowsMax) {
        return of('E', portal, rowsMax);
    }

    static Message close(char kind, String name) {
        return of('C', kind, name);
    }

    /** Returns this message with one extra byte. */
    Message padded() {
        return new Message(type, Arrays.copyOf(body, body.length + 1), shown + " +1 byte");
    }

    @Override
    public String toString() {
        return shown;
    }
}
