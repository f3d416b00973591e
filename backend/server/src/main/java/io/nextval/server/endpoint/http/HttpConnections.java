package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import io.nextval.server.config.ServerLimits;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the connections of the HTTP port. Each has a deadline for its next request, and then one
 * for the reply. At the connection limit, the longest idle one is closed, since active ones are
 * answered quickly. Connections with an API call in progress are exempt: a call may wait for an
 * election, and its client would not learn the outcome. The limits on waiting calls and password
 * checks bound their number. Confined to the port's event loop.
 */
final class HttpConnections {
    private static final int CONNECTIONS_MAX = ServerLimits.HTTP_CONNECTIONS.asInt();
    private static final long LATE_MILLIS = 50;

    private static final AttributeKey<ScheduledFuture<?>> DEADLINE =
            AttributeKey.valueOf(HttpConnections.class, "deadline");

    /** Ordered by last activity, the longest idle first. */
    private final Set<Channel> connections = new LinkedHashSet<>();

    /** The connections whose last request was an API call that they have not finished with. */
    private final Set<Channel> calling = new HashSet<>();

    /** Runs once no call is left; null until the port stops. */
    private volatile @Nullable Runnable whenAnswered;

    /** Admits a new connection, closing the longest idle one at the limit. */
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
                                    endCall(channel);
                                });
        awaitRequest(channel);
    }

    /** Starts the deadline for a request to arrive. */
    void awaitRequest(Channel channel) {
        heard(channel, ServerLimits.HTTP_MILLIS);
    }

    /** Starts the keep-alive timeout after a reply; clients usually close the connection sooner. */
    void awaitNextRequest(Channel channel) {
        endCall(channel);
        heard(channel, ServerLimits.HTTP_IDLE_MILLIS);
    }

    /** Starts the deadline for the reply to be produced and read. */
    void awaitAnswer(Channel channel) {
        heard(channel, ServerLimits.HTTP_ANSWER_MILLIS);
    }

    /** Starts the deadline for an API call, and exempts the connection from eviction. */
    void awaitCall(Channel channel) {
        connections.remove(channel);
        if (channel.isOpen()) {
            calling.add(channel);
        }
        setDeadline(channel, ServerLimits.HTTP_ANSWER_MILLIS);
    }

    /** Starts the deadline of a connection that is closing, which may be evicted again. */
    void awaitClose(Channel channel) {
        heard(channel, ServerLimits.HTTP_MILLIS);
    }

    /**
     * Marks the port as stopping, and runs the task when the connections with calls have closed.
     */
    void stop(Runnable task) {
        whenAnswered = task;
        if (calling.isEmpty()) {
            task.run();
        }
    }

    /** Whether the port is stopping. Thread-safe. */
    boolean isStopping() {
        return whenAnswered != null;
    }

    private void endCall(Channel channel) {
        Runnable task = whenAnswered;
        if (calling.remove(channel) && calling.isEmpty() && task != null) {
            task.run();
        }
    }

    private void heard(Channel channel, ServerLimits limit) {
        if (channel.isOpen()) {
            connections.remove(channel);
            connections.add(channel);
            setDeadline(channel, limit);
        }
    }

    /** Closes after a grace period, so that a late event loop first reads what arrived in time. */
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
