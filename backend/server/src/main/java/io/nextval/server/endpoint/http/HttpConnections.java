package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import io.nextval.server.config.ServerLimits;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks and limits the connections of the HTTP port. Each has a deadline for its next request, and
 * then one for the reply. Confined to the port's event loop.
 *
 * <p>A health check must always get in, so a new connection is never turned away. It displaces the
 * one that has waited longest for a request. That client's request may be in transit, so it is sent
 * a 503, and knows that nothing was executed. An API call in progress is never displaced: it may
 * wait for an election, and its client would not learn the outcome. Calls have their own limit.
 */
final class HttpConnections {

    private static final int PAGES_MAX = ServerLimits.HTTP_PAGES.asInt();
    private static final int LARGE_MAX = ServerLimits.HTTP_LARGE_REQUESTS.asInt();
    private static final int REFUSED_MAX = ServerLimits.REFUSALS.asInt();
    private static final long LATE_MILLIS = 50;
    private static final AttributeKey<ScheduledFuture<?>> DEADLINE =
            AttributeKey.valueOf(HttpConnections.class, "deadline");

    /** The user event that makes a connection answer with 503, and execute nothing more. */
    enum Overload {
        CONNECTIONS("this node has too many HTTP connections"),
        PAGES("too many page requests are in progress on this node"),
        LARGE_REQUESTS("too many large requests are in progress on this node"),
        CALLS("too many API requests are in progress on this node");

        private final String detail;

        Overload(String detail) {
            this.detail = detail;
        }

        HttpReply reply() {
            return ProblemDetails.of(
                    503,
                    detail,
                    SqlState.INSUFFICIENT_RESOURCES,
                    "try again soon, or use another node");
        }
    }

    private final int limit;

    /** The connections without a request in progress, the longest idle first. */
    private final Set<Channel> idle = new LinkedHashSet<>();

    /** The connections that wait for a page or read it, the oldest first. */
    private final Set<Channel> paging = new LinkedHashSet<>();

    /** The connections whose last request was an API call that they have not finished with. */
    private final Set<Channel> calling = new HashSet<>();

    /** The connections that close after an {@link Overload}, the oldest first. */
    private final Set<Channel> refused = new LinkedHashSet<>();

    /** The connections, in any state, whose request takes much memory. */
    private final Set<Channel> large = new HashSet<>();

    /** Runs once no call is left; null until the port stops. */
    private volatile @Nullable Runnable whenAnswered;

    /**
     * @param limit of the idle connections, and separately of the API calls in progress
     */
    HttpConnections(int limit) {
        this.limit = limit;
    }

    /** Admits a new connection, which displaces the longest idle one at the limit. */
    void admit(Channel channel) {
        if (idle.size() >= limit) {
            refuse(idle.iterator().next(), Overload.CONNECTIONS);
        }
        var unused = channel.closeFuture().addListener(closed -> forget(channel));
        enter(idle, channel, ServerLimits.HTTP_MILLIS);
    }

    private void forget(Channel channel) {
        idle.remove(channel);
        paging.remove(channel);
        refused.remove(channel);
        large.remove(channel);
        cancelDeadline(channel);
        endCall(channel);
    }

    /** Counts the connection's request as large until it is answered, or refuses it. */
    void holdLarge(Channel channel) {
        if (large.size() >= LARGE_MAX) {
            refuse(channel, Overload.LARGE_REQUESTS);
        } else if (channel.isOpen()) {
            large.add(channel);
        }
    }

    /** Starts the keep-alive timeout after a reply; clients usually close the connection sooner. */
    void awaitNextRequest(Channel channel) {
        large.remove(channel);
        endCall(channel);
        enter(idle, channel, ServerLimits.HTTP_IDLE_MILLIS);
    }

    /**
     * Starts the deadline for a page to be produced and read. At the limit, it displaces the oldest
     * page request, whose client is probably not reading.
     */
    void awaitAnswer(Channel channel) {
        if (paging.size() >= PAGES_MAX) {
            refuse(paging.iterator().next(), Overload.PAGES);
        }
        enter(paging, channel, ServerLimits.HTTP_ANSWER_MILLIS);
    }

    /** Starts the deadline for an API call, or refuses it. */
    void awaitCall(Channel channel) {
        if (calling.size() >= limit) {
            refuse(channel, Overload.CALLS);
        } else {
            enter(calling, channel, ServerLimits.HTTP_ANSWER_MILLIS);
        }
    }

    /** Starts the deadline of a connection that is closing, which may be displaced again. */
    void awaitClose(Channel channel) {
        enter(idle, channel, ServerLimits.HTTP_MILLIS);
    }

    private void refuse(Channel channel, Overload reason) {
        if (refused.size() >= REFUSED_MAX) {
            Channel oldest = refused.iterator().next();
            refused.remove(oldest);
            end(oldest);
        }
        enter(refused, channel, ServerLimits.HTTP_MILLIS);
        channel.pipeline().fireUserEventTriggered(reason);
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

    private void enter(Set<Channel> state, Channel channel, ServerLimits deadline) {
        idle.remove(channel);
        paging.remove(channel);
        if (channel.isOpen() && !refused.contains(channel)) {
            state.add(channel);
            setDeadline(channel, deadline);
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
