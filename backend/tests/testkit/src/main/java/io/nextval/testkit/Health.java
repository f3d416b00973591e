package io.nextval.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** What a node answered to a health check, and how long it took. */
public record Health(int status, String text, Duration taken) {
    private static final int ANSWER_MILLIS_MAX = 10_000;

    /** Asks a node that runs. */
    public static Health of(NodeProcess node) {
        return at(URI.create("http://127.0.0.1:" + node.address().httpPort() + "/health/ready"));
    }

    /** Asks a node that runs whether every group has answered it since its start. */
    public static Health started(NodeProcess node) {
        return at(URI.create("http://127.0.0.1:" + node.address().httpPort() + "/health/started"));
    }

    /** Requests the URI; throws {@link UncheckedIOException} if no server answers. */
    public static Health at(URI uri) {
        long begin = System.nanoTime();
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setReadTimeout(ANSWER_MILLIS_MAX);
            int status = connection.getResponseCode();
            try (var body =
                    status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
                return new Health(status, text, Duration.ofNanos(System.nanoTime() - begin));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
