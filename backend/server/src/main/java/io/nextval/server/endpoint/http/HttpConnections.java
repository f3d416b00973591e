package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import io.nextval.server.config.ServerLimits;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The connections of the HTTP port. Each has some time for its next request, and then some for the
 * answer; of too many, the one that has been silent for longest is ended, since one that asks is
 * answered soon. A call may take longer, while a leader is elected, and its caller could not know
 * what came of it; so those with a call are not among them. There are no more of these than calls
 * and passwords that may wait. On the port's event loop.
 */
final class HttpConnections {
    private static final int CONNECTIONS_MAX = ServerLimits.HTTP_CONNECTIONS.asInt();
    private static final long LATE_MILLIS = 50;

    private static final AttributeKey<ScheduledFuture<?>> DEADLINE =
            AttributeKey.valueOf(HttpConnections.class, "deadline");

    /** From the most silent to the one that was heard last. */
    private final Set<Channel> connections = new LinkedHashSet<>();

    /** Takes a new connection. */
    void admit(Channel channel) {
        if (connections.size() >= CONNECTIONS_MAX) {
            end(connections.iterator().next());
        }
        var unused =
                channel.closeFuture()
                        .addListener(
                                closed -> {
                                    connections.remove(channel);
                                    cancelDeadline(channel);
                                });
        awaitRequest(channel);
    }

    /** A request is to come now. */
    void awaitRequest(Channel channel) {
        heard(channel, ServerLimits.HTTP_MILLIS);
    }

    /** One was answered, and another may come; clients end what they no longer need earlier. */
    void awaitNextRequest(Channel channel) {
        heard(channel, ServerLimits.HTTP_IDLE_MILLIS);
    }

    /** One has come, and its answer is to be made and read. */
    void awaitAnswer(Channel channel) {
        heard(channel, ServerLimits.HTTP_ANSWER_MILLIS);
    }

    /** A call has come, and nobody who comes later ends it. */
    void awaitCall(Channel channel) {
        connections.remove(channel);
        setDeadline(channel, ServerLimits.HTTP_ANSWER_MILLIS);
    }

    private void heard(Channel channel, ServerLimits limit) {
        if (channel.isOpen()) {
            connections.remove(channel);
            connections.add(channel);
            setDeadline(channel, limit);
        }
    }

    /** If the loop was late, it first reads what came in time. */
    private static void setDeadline(Channel channel, ServerLimits limit) {
        in(limit.value(), channel, () -> in(LATE_MILLIS, channel, () -> end(channel)));
    }

    private static void in(long millis, Channel channel, Runnable task) {
        cancelDeadline(channel);
        if (channel.isOpen()) {
            channel.attr(DEADLINE)
                    .set(channel.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS));
        }
    }

    private static void cancelDeadline(Channel channel) {
        ScheduledFuture<?> deadline = channel.attr(DEADLINE).getAndSet(null);
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    private static void end(Channel channel) {
        var unused = channel.close();
    }
}
