package io.nextval.server.endpoint.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Buffers a request body, up to a limit. Confined to the connection's event loop. */
final class RequestBody {
    private final long bytesMax;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);

    RequestBody(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Whether this many more bytes fit within the limit. */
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
