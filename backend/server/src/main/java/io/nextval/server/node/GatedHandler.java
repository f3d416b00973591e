package io.nextval.server.node;

import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.endpoint.binary.Request;
import io.nextval.server.endpoint.binary.RequestHandler;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Redirects clients until the node has joined its groups, and again once it closes. */
final class GatedHandler implements RequestHandler {
    private volatile @Nullable RequestHandler open;

    void open(RequestHandler handler) {
        open = handler;
    }

    void close() {
        open = null;
    }

    @Override
    public void handle(Frame request, int requestId, Replies replies) {
        RequestHandler handler = open;
        if (handler == null) {
            replies.reply(requestId, new Redirect(reason(request), 0, ""));
        } else {
            handler.handle(request, requestId, replies);
        }
    }

    @Override
    public void handleInOrder(List<Request> requests) {
        RequestHandler handler = open;
        if (handler == null) {
            requests.forEach(
                    each ->
                            each.replies()
                                    .reply(each.id(), new Redirect(reason(each.frame()), 0, "")));
        } else {
            handler.handleInOrder(requests);
        }
    }

    /**
     * A client that takes this node for the leader waits here after NOT_READY, and a start can take
     * any time. A request for any node moves on after either reply.
     */
    private static RedirectReason reason(Frame request) {
        boolean forAnyNode =
                request instanceof GetTopology
                        || request instanceof Compile
                        || (request instanceof Execute query && query.ticket() == null);
        return forAnyNode ? RedirectReason.NOT_READY : RedirectReason.NOT_LEADER;
    }
}
