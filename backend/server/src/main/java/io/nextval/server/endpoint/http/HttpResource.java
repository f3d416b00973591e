package io.nextval.server.endpoint.http;

import java.util.concurrent.CompletableFuture;

/**
 * What answers for one path of the HTTP port. It is asked on the port's event loop and must not
 * block there; the future may complete later, on any thread. If it fails, the client is told 500.
 */
@FunctionalInterface
public interface HttpResource {
    /** Answers one GET; of a HEAD the port sends no more than the headers. */
    CompletableFuture<HttpReply> answer(HttpQuestion question);
}
