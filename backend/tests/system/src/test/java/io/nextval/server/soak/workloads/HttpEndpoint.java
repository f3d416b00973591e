package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Calls through HTTP, with the JDK's client. */
final class HttpEndpoint extends Endpoint {
    private static final int OK = 200;
    private static final int NOT_EXECUTED = 503;
    private static final int OUTCOME_UNKNOWN = 504;
    private static final Pattern LAST_VALUE = Pattern.compile("\"last_value\":(\\d+)");

    /** A failed connection counts as 503, and a request without a response as 504. */
    private record Response(int status, String body) {
        Optional<String> result() throws IOException {
            if (status != OK && status != NOT_EXECUTED && status != OUTCOME_UNKNOWN) {
                throw new IOException("HTTP status " + status + ": " + body);
            }
            return status == OK ? Optional.of(body.strip()) : Optional.empty();
        }
    }

    HttpEndpoint(List<Integer> ports) {
        super(ports);
    }

    @Override
    Optional<Long> ask(int port, String sequence, String key) throws IOException {
        String path = sequence + "/next?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
        return send("POST", port, path).result().map(Long::valueOf);
    }

    @Override
    boolean next(int port, String sequence, int count, HistoryRecorder history) throws IOException {
        HistoryRecorder.Call call = history.invoke(sequence, count);
        Response response =
                send("POST", port, sequence + (count == 1 ? "/next" : "/next?count=" + count));
        if (response.status() == OK) {
            long[] values = response.body().lines().mapToLong(Long::parseLong).toArray();
            assertThat(values)
                    .as("the values of one call")
                    .isEqualTo(LongStream.range(values[0], values[0] + count).toArray());
            call.granted(new Range(values[0], count, 1));
        } else if (response.status() != NOT_EXECUTED) {
            call.unknown();
        }
        return response.result().isPresent();
    }

    @Override
    OptionalLong lastValue(int port, String sequence) throws IOException {
        Optional<String> description = send("GET", port, sequence).result();
        if (description.isEmpty()) {
            return OptionalLong.empty();
        }
        Matcher value = LAST_VALUE.matcher(description.get());
        assertThat(value.find()).as("last_value in %s", description.get()).isTrue();
        return OptionalLong.of(Long.parseLong(value.group(1)));
    }

    private static Response send(String method, int port, String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/v1/sequences/" + path);
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
        request.setRequestMethod(method);
        request.setConnectTimeout(TIMEOUT_SECONDS * 1000);
        request.setReadTimeout(TIMEOUT_SECONDS * 1000);
        try {
            request.connect();
        } catch (IOException noConnection) {
            return new Response(NOT_EXECUTED, "");
        }
        try {
            int status = request.getResponseCode();
            try (InputStream in =
                    status == OK ? request.getInputStream() : request.getErrorStream()) {
                return new Response(
                        status,
                        in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException noAnswer) {
            return new Response(OUTCOME_UNKNOWN, "");
        }
    }

    /** The JDK's pool of connections closes idle ones by itself. */
    @Override
    void disconnect() {}
}
