package io.nextval.server.endpoint.http.api;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/** An HTTP client for one node. */
final class HttpCaller {
    private final HttpClient client;
    private final String node;
    private final @Nullable String authorization;

    HttpCaller(String node) {
        this(HttpClient.newHttpClient(), node, null);
    }

    private HttpCaller(HttpClient client, String node, @Nullable String authorization) {
        this.client = client;
        this.node = node;
        this.authorization = authorization;
    }

    /** Returns a caller that uses another {@link HttpClient}. */
    HttpCaller by(HttpClient other) {
        return new HttpCaller(other, node, authorization);
    }

    /** Returns a caller that authenticates as this user. */
    HttpCaller as(String user, String password) {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return new HttpCaller(client, node, "Basic " + Base64.getEncoder().encodeToString(both));
    }

    HttpResponse<String> call(String method, String path, String... headers)
            throws IOException, InterruptedException {
        return client.send(request(method, path, headers), BodyHandlers.ofString());
    }

    CompletableFuture<HttpResponse<String>> begin(String method, String path) {
        return client.sendAsync(request(method, path), BodyHandlers.ofString());
    }

    private HttpRequest request(String method, String path, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(node + path))
                        .method(method, BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return request.build();
    }
}
