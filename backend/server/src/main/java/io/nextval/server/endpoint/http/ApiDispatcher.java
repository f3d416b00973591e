package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.instruments.ClientActivity;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Decodes API requests and passes those that {@link HttpAuthorizer} allows to the API's handler.
 */
final class ApiDispatcher {
    private static final String PREFIX = "/v1/";

    private final HttpAuthorizer authorizer;
    private volatile ClientActivity clients = new ClientActivity();
    private volatile @Nullable HttpHandler api;

    ApiDispatcher(HttpAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Returns true for an API request, false for a page or health check. */
    static boolean isApiRequest(HttpRequest request) {
        return request.uri().startsWith(PREFIX);
    }

    void countClientsIn(ClientActivity activity) {
        clients = activity;
    }

    /** Sets the API's handler. Thread-safe. */
    void setApi(HttpHandler handler) {
        api = handler;
    }

    /** On the port's event loop. */
    CompletableFuture<HttpReply> answer(Channel channel, HttpRequest request, String body) {
        HttpHandler handler = api;
        if (handler == null) {
            return HttpReply.text(503, "this node is starting; try again soon").now();
        } else if (!body.isEmpty() && !isForm(request)) {
            return HttpReply.text(
                            415,
                            "the request body must be application/x-www-form-urlencoded, as"
                                    + " curl -d sends it; or pass the parameters in the query string")
                    .now();
        }
        return authorizer.authorizeApi(
                channel, request, client -> call(handler, client, channel, request, body));
    }

    /** Decodes only after the login, so that a request that waits for it takes little memory. */
    private CompletableFuture<HttpReply> call(
            HttpHandler handler,
            GatewayUser client,
            Channel channel,
            HttpRequest request,
            String body) {
        List<String> path;
        Map<String, List<String>> parameters = new HashMap<>();
        try {
            String[] pathAndQuery = request.uri().substring(PREFIX.length()).split("\\?", 2);
            path = path(pathAndQuery[0]);
            UrlEncoding.addForm(pathAndQuery.length > 1 ? pathAndQuery[1] : "", parameters);
            UrlEncoding.addForm(body, parameters);
        } catch (IllegalArgumentException e) {
            return HttpReply.text(
                            400,
                            "the URL or form is not valid percent-encoded UTF-8; write a"
                                    + " percent sign as %25, or use curl --data-urlencode 'key=any text'")
                    .now();
        }
        clients.of(
                        "http",
                        client.user().userName(),
                        request.headers().get(HttpHeaderNames.USER_AGENT, ""),
                        HttpAuthorizer.client(channel).address())
                .call();
        return handler.handle(
                new AuthorizedRequest(
                        request.method().name(),
                        path,
                        parameters,
                        client.user(),
                        client.password(),
                        request.headers()));
    }

    private static boolean isForm(HttpRequest request) {
        CharSequence type = HttpUtil.getMimeType(request);
        return type != null
                && HttpHeaderValues.APPLICATION_X_WWW_FORM_URLENCODED.contentEqualsIgnoreCase(type);
    }

    private static List<String> path(String encoded) {
        String[] segments = encoded.split("/", -1);
        Arrays.setAll(segments, i -> UrlEncoding.decode(segments[i]));
        return List.of(segments);
    }
}
