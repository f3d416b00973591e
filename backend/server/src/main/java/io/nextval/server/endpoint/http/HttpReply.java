package io.nextval.server.endpoint.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * An HTTP response. Immutable.
 *
 * @param status for example 200
 * @param contentType the media type of the body
 * @param body not copied, and must not be modified
 * @param headers in addition to those that the port sets on every response
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HttpReply(int status, String contentType, byte[] body, Map<String, String> headers) {
    public static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";

    public static HttpReply ok(String contentType, byte[] body) {
        return new HttpReply(200, contentType, body, Map.of());
    }

    public static HttpReply ok(String contentType, String body) {
        return ok(contentType, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a plain-text reply with a line feed appended. */
    public static HttpReply text(int status, String sentence) {
        return new HttpReply(
                status, TEXT, (sentence + "\n").getBytes(StandardCharsets.UTF_8), Map.of());
    }

    /** Returns a copy with one more header. */
    public HttpReply with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, contentType, body, more);
    }

    /** Returns this reply as a completed future. */
    public CompletableFuture<HttpReply> now() {
        return CompletableFuture.completedFuture(this);
    }
}
