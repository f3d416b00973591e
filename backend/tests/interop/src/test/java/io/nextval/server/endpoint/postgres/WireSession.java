package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A connection to a server without passwords that records its answers. Like a client, it sends up
 * to a Flush, Sync or Query, and then waits for all the answers that are due by the protocol.
 */
final class WireSession implements AutoCloseable {
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int ANSWER_MILLIS_MAX = 30_000;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private boolean skipping;
    private boolean showsValues;

    WireSession(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(ANSWER_MILLIS_MAX);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        byte[] startup =
                Message.of(' ', PROTOCOL_3, "user", "postgres", "TimeZone", "UTC", "").body();
        out.writeInt(Integer.BYTES + startup.length);
        out.write(startup);
        out.flush();
        assertThat(answer(Message.SYNC)).endsWith("Z I");
    }

    /** From here on, rows are recorded with their values. */
    WireSession showingValues() {
        showsValues = true;
        return this;
    }

    /** Returns a line for each message with its answers. The last one must demand an answer. */
    List<String> exchange(List<Message> messages) throws IOException {
        List<String> lines = new ArrayList<>();
        int answered = 0;
        for (int i = 0; i < messages.size(); i++) {
            send(messages.get(i));
            if ("HSQF".indexOf(messages.get(i).type()) >= 0) {
                out.flush();
                for (; answered <= i; answered++) {
                    lines.add(messages.get(answered) + " -> " + answer(messages.get(answered)));
                }
            }
        }
        return lines;
    }

    void send(Message message) throws IOException {
        out.writeByte(message.type());
        out.writeInt(Integer.BYTES + message.body().length);
        out.write(message.body());
    }

    private String answer(Message message) throws IOException {
        skipping &= message.type() != 'S';
        String ends =
                switch (message.type()) {
                    case 'P' -> "1E";
                    case 'B' -> "2E";
                    case 'C' -> "3E";
                    case 'D' -> "TnE";
                    case 'E' -> "CIsE";
                    case 'Q', 'S', 'F' -> "Z";
                    case 'H' -> message.body().length == 0 ? "" : "E";
                    default -> "";
                };
        List<String> replies = new ArrayList<>();
        boolean more = !skipping && !ends.isEmpty();
        while (more) {
            char type = (char) in.readUnsignedByte();
            replies.add(
                    (type
                                    + " "
                                    + shown(
                                            type,
                                            ByteBuffer.wrap(
                                                    in.readNBytes(in.readInt() - Integer.BYTES))))
                            .strip());
            more = ends.indexOf(type) < 0;
            skipping = !more && type == 'E';
        }
        return String.join(", ", replies);
    }

    private String shown(char type, ByteBuffer body) {
        List<Object> parts = new ArrayList<>();
        switch (type) {
            case 'Z' -> parts.add((char) body.get());
            case 'C' -> parts.add(text(body));
            case 'S' -> parts.add(text(body) + "=" + text(body));
            case 'E', 'N' -> {
                for (byte field = body.get(); field != 0; field = body.get()) {
                    String value = text(body);
                    if (field == 'V' || field == 'C') {
                        parts.add(value);
                    }
                }
            }
            case 't' -> {
                for (int i = body.getShort(); i > 0; i--) {
                    parts.add(body.getInt());
                }
            }
            case 'T' -> {
                for (int i = body.getShort(); i > 0; i--) {
                    String name = text(body);
                    int at = body.position();
                    parts.add(name + ":" + body.getInt(at + 6) + ":" + body.getShort(at + 16));
                    body.position(at + 18);
                }
            }
            case 'D' -> {
                for (int i = body.getShort(); showsValues && i > 0; i--) {
                    int length = body.getInt();
                    byte[] value = new byte[Math.max(0, length)];
                    body.get(value);
                    parts.add(length < 0 ? "null" : new String(value, StandardCharsets.ISO_8859_1));
                }
            }
            default -> {}
        }
        return parts.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static String text(ByteBuffer body) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (byte next = body.get(); next != 0; next = body.get()) {
            text.write(next);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
