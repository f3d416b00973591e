package io.nextval.server.endpoint.http;

import java.util.concurrent.CompletableFuture;

/**
 * What answers calls: requests of programs, which may change something. It is asked on the port's
 * event loop and must not block there; the future may complete later, on any thread.
 */
@FunctionalInterface
public interface HttpApi {
    /** Answers one call. Errors are {@link ProblemDetails}s. */
    CompletableFuture<HttpReply> answer(HttpCall call);
}
