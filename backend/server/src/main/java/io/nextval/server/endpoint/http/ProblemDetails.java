package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.HttpResponseStatus;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Errors as programs get them: problem details (RFC 9457). Stateless. */
public final class ProblemDetails {
    /** The type of their content. */
    private static final String CONTENT_TYPE = "application/problem+json";

    /** Seconds after which one that is over soon may be over. */
    private static final String RETRY_AFTER = "1";

    private static final int UNAVAILABLE = 503;

    private ProblemDetails() {}

    /**
     * One error, for a program and for a person who reads it.
     *
     * @param detail what is wrong
     * @param sqlState the SQLSTATE, or empty
     * @param hint what to do, or empty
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

    /** The same refusal for a program, if the port gave it as a sentence for a person. */
    static HttpReply of(HttpReply answer) {
        return answer.status() < 400 || answer.contentType().equals(CONTENT_TYPE)
                ? answer
                : of(
                        answer.status(),
                        new String(answer.body(), StandardCharsets.UTF_8).strip(),
                        "",
                        "",
                        answer.headers());
    }
}
