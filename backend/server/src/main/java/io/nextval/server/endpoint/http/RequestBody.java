package io.nextval.server.endpoint.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** The body of a request while it comes, up to a limit. On the connection's event loop. */
final class RequestBody {
    private final long bytesMax;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);

    RequestBody(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Whether so many more bytes may come. */
    boolean hasRoomFor(long more) {
        return more <= bytesMax - bytes.size();
    }

    void add(ByteBuf part) {
        bytes.writeBytes(ByteBufUtil.getBytes(part));
    }

    /** The body with one character for each byte, as {@link UrlEncoding} takes it. */
    String text() {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
