package io.nextval.server.sockets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.nextval.server.security.tls.LogRateLimiter;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Goodbye;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The first handler of a connection. It refuses a PostgreSQL client at another port, and a proxy
 * that sends a PROXY header, with an error that the client can read and a line in the log. For any
 * other connection it removes itself. Confined to the connection's event loop.
 */
public final class WrongProtocolHint extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(WrongProtocolHint.class);
    private static final LogRateLimiter LOGGED = new LogRateLimiter();
    private static final int PROXY_LINE_BYTES_MAX = 107;

    /** A client asks for GSS encryption and for TLS, each at most once. */
    private static final int ENCRYPTION_REQUESTS_MAX = 2;

    /** The port that has accepted the connection. */
    public enum Port {
        JDBC("JDBC"),
        POSTGRES("PostgreSQL"),
        HTTP("HTTP"),
        RAFT("Raft");

        private final String title;

        Port(String title) {
            this.title = title;
        }
    }

    private final Port port;

    /** The reason for the refusal, once it is known. */
    private @Nullable String hint;

    private int declined;
    private boolean refused;

    public WrongProtocolHint(Port port) {
        this.port = port;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        Opening opening = Opening.of(in);
        if (opening == Opening.UNDECIDED) {
            return;
        } else if (hint != null) {
            answerPostgres(context, in, opening, hint);
        } else if (opening == Opening.PROXY_1 || opening == Opening.PROXY_2) {
            if (skipProxyHeader(in, opening)) {
                answerProxy(context);
            }
        } else if (opening == Opening.OTHER || port == Port.POSTGRES) {
            context.pipeline().remove(this);
        } else {
            String reason =
                    "this is the "
                            + port.title
                            + " port of a Nextval node; connect PostgreSQL clients to the port"
                            + " that the node's option --postgres opens";
            note(context, reason);
            answerPostgres(context, in, opening, reason);
        }
    }

    /** Returns false, and skips nothing, if the header is not complete yet. */
    private static boolean skipProxyHeader(ByteBuf in, Opening opening) {
        int length;
        if (opening == Opening.PROXY_1) {
            int end = in.bytesBefore((byte) '\n');
            length = end < 0 ? PROXY_LINE_BYTES_MAX : end + 1;
        } else {
            int fixed = opening.length();
            length = fixed + in.getUnsignedShort(in.readerIndex() + fixed - Short.BYTES);
        }
        if (in.readableBytes() < length) {
            return false;
        }
        in.skipBytes(length);
        return true;
    }

    private void answerProxy(ChannelHandlerContext context) {
        String reason =
                "the "
                        + port.title
                        + " port of Nextval does not support the PROXY protocol; turn it off in the"
                        + " load balancer (in HAProxy, remove send-proxy or send-proxy-v2)";
        note(context, reason);
        switch (port) {
            case JDBC ->
                    refuse(
                            context,
                            FrameCodec.encode(0, new Goodbye(SqlState.PROTOCOL_VIOLATION, reason)));
            case HTTP -> refuse(context, httpError(reason));
            case RAFT -> refuse(context, new byte[0]);
            case POSTGRES -> {} // the client's first message follows
        }
    }

    /** Declines encryption first, because libpq shows no error that answers a request for it. */
    private void answerPostgres(
            ChannelHandlerContext context, ByteBuf in, Opening opening, String reason) {
        if (opening == Opening.POSTGRES_ENCRYPTION && declined < ENCRYPTION_REQUESTS_MAX) {
            declined++;
            in.skipBytes(opening.length());
            var unused = context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'N'}));
        } else {
            refuse(context, postgresError(reason));
        }
    }

    private void note(ChannelHandlerContext context, String reason) {
        hint = reason;
        if (LOGGED.opens(reason)) {
            LOG.warn("{} was refused: {}", context.channel().remoteAddress(), reason);
        }
    }

    private void refuse(ChannelHandlerContext context, byte[] error) {
        refused = true;
        var unused = context.write(Unpooled.wrappedBuffer(error));
        GracefulClose.begin(context.channel());
    }

    private static byte[] postgresError(String reason) {
        byte[] fields =
                ("SFATAL\0VFATAL\0C" + SqlState.PROTOCOL_VIOLATION + "\0M" + reason + "\0\0")
                        .getBytes(StandardCharsets.US_ASCII);
        int length = Integer.BYTES + fields.length;
        return ByteBuffer.allocate(1 + length).put((byte) 'E').putInt(length).put(fields).array();
    }

    private static byte[] httpError(String reason) {
        return ("HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\nconnection: close\r\n"
                        + "content-length: "
                        + (reason.length() + 1)
                        + "\r\n\r\n"
                        + reason
                        + '\n')
                .getBytes(StandardCharsets.US_ASCII);
    }
}
