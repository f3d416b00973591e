package io.nextval.server.endpoint.binary;

import io.nextval.wire.Frame;

import java.util.List;

/** What the front end hands requests to. Called on event loops, so it must not block. */
public interface RequestHandler {

    /** Answers one request through {@code replies}, now or later, exactly once. */
    void handle(Frame request, int requestId, Replies replies);

    /** Answers the requests of an {@link io.nextval.wire.InOrder} frame, each exactly once. */
    default void handleInOrder(List<Request> requests) {
        requests.forEach(request -> handle(request.frame(), request.id(), request.replies()));
    }
}
