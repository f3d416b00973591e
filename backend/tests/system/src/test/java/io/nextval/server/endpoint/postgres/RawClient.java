package io.nextval.server.endpoint.postgres;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A client of PostgreSQL's protocol that sends exactly the messages of a test. */
final class RawClient implements AutoCloseable {
    private static final int SSL_REQUEST = 80877103;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
    }

    char requestTls() throws IOException {
        out.writeInt(8);
        out.writeInt(SSL_REQUEST);
        return (char) in.readByte();
    }

    String logIn() throws IOException {
        sendBody("\0\3\0\0user\0anna\0\0");
        return reply();
    }

    String query(String sql) throws IOException {
        send('Q', sql + '\0');
        return reply();
    }

    void send(char type, String body) throws IOException {
        out.writeByte(type);
        sendBody(body);
    }

    /** Sends these bytes, one for each character, in one write. */
    void write(String bytes) throws IOException {
        out.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Encodes a short message for {@link #write}. */
    static String message(char type, String body) {
        return type + "\0\0\0" + (char) (Integer.BYTES + body.length()) + body;
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    private void sendBody(String body) throws IOException {
        out.writeInt(Integer.BYTES + body.length());
        out.write(body.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the message types up to ReadyForQuery, an error or the end of the stream. */
    String reply() throws IOException {
        StringBuilder types = new StringBuilder();
        for (int type = in.read(); type >= 0; type = in.read()) {
            byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
            types.append((char) type);
            if (type == 'E') {
                String fields = new String(body, StandardCharsets.UTF_8);
                return types + fields.replaceFirst("(?s)S(\\w+).*?\0C(\\w{5}).*", " $1 $2");
            } else if (type == 'Z') {
                break;
            }
        }
        return types.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
