package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.HttpResponseStatus;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Builds the API's error replies in the problem details format (RFC 9457). Stateless. */
public final class ProblemDetails {

    private static final String CONTENT_TYPE = "application/problem+json";

    /** The seconds that a client should wait after status 503. */
    private static final String RETRY_AFTER = "1";

    private static final int UNAVAILABLE = 503;

    private ProblemDetails() {}

    /**
     * Returns an error reply.
     *
     * @param detail what is wrong
     * @param sqlState the SQLSTATE, or empty
     * @param hint a suggested action, or empty
     */
    public static HttpReply of(int status, String detail, String sqlState, String hint) {
        return of(status, detail, sqlState, hint, Map.of());
    }

    private static HttpReply of(
            int status,
            String detail,
            String sqlState,
            String hint,
            Map<String, String> moreHeaders) {
        String text =
                Json.DEFAULT.object(
                        json -> {
                            json.writeStringField(
                                    "title", HttpResponseStatus.valueOf(status).reasonPhrase());
                            json.writeNumberField("status", status);
                            json.writeStringField("detail", detail);
                            if (!sqlState.isEmpty()) {
                                json.writeStringField("sqlstate", sqlState);
                            }
                            if (!hint.isEmpty()) {
                                json.writeStringField("hint", hint);
                            }
                        });
        Map<String, String> headers = new HashMap<>(moreHeaders);
        if (status == UNAVAILABLE) {
            headers.put("Retry-After", RETRY_AFTER);
        }
        byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        return new HttpReply(status, CONTENT_TYPE, body, headers);
    }

    /** Converts a plain-text error to problem details. Returns any other reply unchanged. */
    static HttpReply of(HttpReply reply) {
        return reply.status() < 400 || reply.contentType().equals(CONTENT_TYPE)
                ? reply
                : of(
                        reply.status(),
                        new String(reply.body(), StandardCharsets.UTF_8).strip(),
                        "",
                        "",
                        reply.headers());
    }
}
