package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Takes calls apart, and gives them to the API if {@link HttpAuthorizer} lets them in. */
final class HttpCalls {
    private static final String PREFIX = "/v1/";

    private final HttpAuthorizer authorizer;
    private volatile @Nullable HttpApi api;

    HttpCalls(HttpAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Whether this is a call, or asks for what the port shows. */
    static boolean at(HttpRequest request) {
        return request.uri().startsWith(PREFIX);
    }

    /** Who answers from now on. Any thread. */
    void serve(HttpApi answering) {
        api = answering;
    }

    /** On the port's event loop. */
    CompletableFuture<HttpReply> answer(Channel channel, HttpRequest request, String body) {
        HttpApi answering = api;
        if (answering == null) {
            return HttpReply.text(503, "this node is starting; try again soon").now();
        }
        List<String> path;
        Map<String, List<String>> parameters = new HashMap<>();
        try {
            String[] pathAndQuery = request.uri().substring(PREFIX.length()).split("\\?", 2);
            path = path(pathAndQuery[0]);
            UrlEncoding.addForm(pathAndQuery.length > 1 ? pathAndQuery[1] : "", parameters);
            if (!body.isEmpty()) {
                if (!isForm(request)) {
                    return HttpReply.text(
                                    415,
                                    "a body is a form here, as curl -d sends it; or put the"
                                            + " parameters behind a ? in the address")
                            .now();
                }
                UrlEncoding.addForm(body, parameters);
            }
        } catch (IllegalArgumentException e) {
            return HttpReply.text(
                            400,
                            "an address or a form is UTF-8, with %25 for a percent sign; curl"
                                    + " --data-urlencode 'key=any text' writes it so")
                    .now();
        }
        return authorizer.enterToCall(
                channel,
                request,
                gatewayUser ->
                        answering.answer(
                                new HttpCall(
                                        request.method().name(),
                                        path,
                                        parameters,
                                        gatewayUser,
                                        request.headers())));
    }

    private static boolean isForm(HttpRequest request) {
        CharSequence type = HttpUtil.getMimeType(request);
        return type != null
                && HttpHeaderValues.APPLICATION_X_WWW_FORM_URLENCODED.contentEqualsIgnoreCase(type);
    }

    private static List<String> path(String encoded) {
        return Stream.of(encoded.split("/", -1)).map(UrlEncoding::decode).toList();
    }
}
