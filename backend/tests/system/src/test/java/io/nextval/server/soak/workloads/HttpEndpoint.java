package io.nextval.server.soak.workloads;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keyed calls through HTTP, with the JDK's client. */
final class HttpEndpoint extends Endpoint {
    private static final Set<Integer> TRY_AGAIN = Set.of(503, 504);

    HttpEndpoint(List<Integer> ports) {
        super(ports);
    }

    @Override
    Optional<Long> ask(int port, String sequence, String key) throws IOException {
        URI uri =
                URI.create(
                        "http://127.0.0.1:%d/v1/sequences/%s/next?key=%s"
                                .formatted(
                                        port,
                                        sequence,
                                        URLEncoder.encode(key, StandardCharsets.UTF_8)));
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
        request.setRequestMethod("POST");
        request.setConnectTimeout(TIMEOUT_SECONDS * 1000);
        request.setReadTimeout(TIMEOUT_SECONDS * 1000);
        int status;
        String body;
        try {
            status = request.getResponseCode();
            try (InputStream in =
                    status == 200 ? request.getInputStream() : request.getErrorStream()) {
                body = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
        if (TRY_AGAIN.contains(status)) {
            return Optional.empty();
        } else if (status != 200) {
            throw new IOException("HTTP status " + status + ": " + body);
        }
        return Optional.of(Long.parseLong(body.strip()));
    }

    /** The JDK's pool of connections closes idle ones by itself. */
    @Override
    void disconnect() {}
}
