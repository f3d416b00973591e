package io.nextval.server.endpoint.http;

import java.util.concurrent.CompletableFuture;

/**
 * Handles the requests for one page or for the API. {@link HttpPort} calls it on its event loop, so
 * it must not block.
 */
@FunctionalInterface
public interface HttpHandler {
    /**
     * Returns the reply. The future may complete later, on any thread; if it fails, the client gets
     * status 500. The port omits the body in reply to HEAD.
     */
    CompletableFuture<HttpReply> handle(AuthorizedRequest request);
}
