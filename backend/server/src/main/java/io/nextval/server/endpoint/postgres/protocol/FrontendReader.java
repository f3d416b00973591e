package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes messages. Anything but exactly one well-formed message yields a {@link
 * FrontendMessage.Invalid} or a {@link MalformedException}. Every count is checked against the
 * available bytes before it is used. Stateless.
 */
public final class FrontendReader {
    public static final int PROTOCOL_MAJOR = 3;
    private static final int SPECIAL_MAJOR = 1234;
    private static final int CANCEL = 5678;
    private static final int SSL = 5679;
    private static final int GSSENC = 5680;

    /** The maximum length of a cancel key in PostgreSQL. */
    private static final int SECRET_BYTES_MAX = 256;

    private FrontendReader() {}

    /** The first message of a connection has no type; {@code body} follows its length. */
    static FrontendMessage first(ByteBuf body) {
        need(body, Integer.BYTES);
        int version = body.readInt();
        if (version >>> 16 == SPECIAL_MAJOR) {
            FrontendMessage special = special(version & 0xffff, body);
            end(body);
            return special;
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        if (version >>> 16 == PROTOCOL_MAJOR) {
            for (String name = text(body); !name.isEmpty(); name = text(body)) {
                parameters.put(name, text(body));
            }
            end(body);
        }
        return new FrontendMessage.StartupMessage(version, parameters);
    }

    private static FrontendMessage special(int code, ByteBuf body) {
        return switch (code) {
            case SSL -> new FrontendMessage.SslRequest();
            case GSSENC -> new FrontendMessage.GssencRequest();
            case CANCEL -> {
                need(body, Integer.BYTES + 1);
                int process = body.readInt();
                if (body.readableBytes() > SECRET_BYTES_MAX) {
                    throw new MalformedException("the key of a cancel request is too long");
                }
                yield new FrontendMessage.CancelRequest(process, bytes(body, body.readableBytes()));
            }
            default -> throw new MalformedException("unknown request " + code);
        };
    }

    /** Decodes a later message. Its length is known, so only an unknown type is fatal. */
    static FrontendMessage read(char type, ByteBuf body) {
        try {
            return wellFormed(type, body);
        } catch (MalformedException e) {
            if ("QPBDCEHS".indexOf(type) < 0) {
                throw e;
            }
            return new FrontendMessage.Invalid(type, e.sqlState(), String.valueOf(e.getMessage()));
        }
    }

    private static FrontendMessage wellFormed(char type, ByteBuf body) {
        FrontendMessage message =
                switch (type) {
                    case 'Q' -> new FrontendMessage.Query(text(body));
                    case 'P' -> parse(body);
                    case 'B' -> bind(body);
                    case 'D' -> new FrontendMessage.Describe(kind(body), text(body));
                    case 'C' -> new FrontendMessage.Close(kind(body), text(body));
                    case 'E' -> execute(body);
                    case 'H' -> new FrontendMessage.Flush();
                    case 'S' -> new FrontendMessage.Sync();
                    case 'X' -> new FrontendMessage.Terminate();
                    case 'p' ->
                            new FrontendMessage.PasswordMessage(bytes(body, body.readableBytes()));
                    case 'd', 'c', 'f' -> {
                        body.skipBytes(body.readableBytes());
                        yield new FrontendMessage.CopyData();
                    }
                    case 'F' -> {
                        body.skipBytes(body.readableBytes());
                        yield new FrontendMessage.FunctionCall();
                    }
                    default -> throw new MalformedException("invalid message type " + (int) type);
                };
        end(body);
        return message;
    }

    private static FrontendMessage parse(ByteBuf body) {
        String name = text(body);
        String text = text(body);
        int count = count(body, Integer.BYTES);
        int[] types = new int[count];
        for (int i = 0; i < count; i++) {
            types[i] = body.readInt();
        }
        return new FrontendMessage.Parse(name, text, types);
    }

    private static FrontendMessage bind(ByteBuf body) {
        String portal = text(body);
        String statement = text(body);
        short[] formats = formats(body);
        int count = count(body, Integer.BYTES);
        List<byte @Nullable []> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            need(body, Integer.BYTES);
            int length = body.readInt();
            values.add(length == -1 ? null : bytes(body, length));
        }
        return new FrontendMessage.Bind(portal, statement, formats, values, formats(body));
    }

    private static short[] formats(ByteBuf body) {
        short[] formats = new short[count(body, Short.BYTES)];
        for (int i = 0; i < formats.length; i++) {
            formats[i] = body.readShort();
        }
        return formats;
    }

    private static FrontendMessage execute(ByteBuf body) {
        String portal = text(body);
        need(body, Integer.BYTES);
        return new FrontendMessage.Execute(portal, Math.max(0, body.readInt()));
    }

    private static char kind(ByteBuf body) {
        need(body, 1);
        char kind = (char) body.readByte();
        if (kind != 'S' && kind != 'P') {
            throw new MalformedException("invalid DESCRIBE or CLOSE message subtype " + (int) kind);
        }
        return kind;
    }

    /** Reads a count, and checks that the body has at least {@code bytesEach} per element. */
    private static int count(ByteBuf body, int bytesEach) {
        need(body, Short.BYTES);
        int count = body.readUnsignedShort();
        need(body, count * bytesEach);
        return count;
    }

    private static byte[] bytes(ByteBuf body, int length) {
        if (length < 0) {
            throw new MalformedException("negative length in message");
        }
        need(body, length);
        byte[] bytes = new byte[length];
        body.readBytes(bytes);
        return bytes;
    }

    private static String text(ByteBuf body) {
        int length = body.bytesBefore((byte) 0);
        if (length < 0) {
            throw new MalformedException("invalid string in message");
        }
        byte[] bytes = bytes(body, length);
        body.skipBytes(1);
        return utf8(bytes);
    }

    /** Decodes UTF-8, rejecting invalid text. */
    public static String utf8(byte[] bytes) {
        for (byte b : bytes) {
            if (b <= 0) {
                return decoded(bytes);
            }
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String decoded(byte[] bytes) {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw badText("; the client must send UTF-8");
        }
        if (text.indexOf(0) >= 0) {
            throw badText(": 0x00");
        }
        return text;
    }

    private static MalformedException badText(String detail) {
        return new MalformedException(
                MalformedException.BAD_TEXT,
                "invalid byte sequence for encoding \"UTF8\"" + detail);
    }

    private static void need(ByteBuf body, int bytes) {
        if (body.readableBytes() < bytes) {
            throw new MalformedException("insufficient data left in message");
        }
    }

    private static void end(ByteBuf body) {
        if (body.isReadable()) {
            throw new MalformedException("invalid message format");
        }
    }
}
