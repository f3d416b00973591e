package io.nextval.server.endpoint.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * What a client gets.
 *
 * @param status for example 200
 * @param contentType of the body
 * @param body nobody may change it any more
 * @param headers beyond those that every answer has
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares answers
public record HttpReply(int status, String contentType, byte[] body, Map<String, String> headers) {
    public static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";

    public static HttpReply ok(String contentType, byte[] body) {
        return new HttpReply(200, contentType, body, Map.of());
    }

    public static HttpReply ok(String contentType, String body) {
        return ok(contentType, body.getBytes(StandardCharsets.UTF_8));
    }

    /** A sentence for a person; an end of line is put behind it. */
    public static HttpReply text(int status, String sentence) {
        return new HttpReply(
                status, TEXT, (sentence + "\n").getBytes(StandardCharsets.UTF_8), Map.of());
    }

    /** The same answer with one more header. */
    public HttpReply with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, contentType, body, more);
    }

    /** For a resource that knows its answer at once. */
    public CompletableFuture<HttpReply> now() {
        return CompletableFuture.completedFuture(this);
    }
}
