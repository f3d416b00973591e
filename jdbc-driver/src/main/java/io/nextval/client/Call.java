package io.nextval.client;

import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.NotSent;
import io.nextval.client.connection.Peer;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * One request, sent again unchanged to whichever node may answer it until one does. Driven by one
 * thread at a time.
 *
 * <p>Which outcome makes a call uncertain: an attempt that was written (wholly or in part) and
 * whose reply never came, because its link was lost or because it was given up for another node; or
 * one whose node says so itself, as a leader does that stepped down with the request in its log. A
 * redirect or a failure that is safe to retry says that this one attempt was not executed; it says
 * nothing about an earlier one, so uncertainty stays once it is there.
 *
 * <p>A node that is silent: at half the answer timeout the other nodes are asked who leads, and the
 * silent one is pinged. When somebody else leads, the request goes there at once. When not even the
 * ping is answered by the full timeout, the link is closed, which does the same for all its
 * requests. A node that answers pings but not the request is waited for: it may have no quorum. A
 * call that ends sooner than that looks after the ping too, or sends one, so that a silent node is
 * left even if no call is patient.
 *
 * <p>A request for any node moves to another node after the answer timeout, and that timeout
 * doubles each time, so that a slow query completes. If a node redirects such a request to a
 * group's leader, the call follows that group from then on.
 */
final class Call {
    /** Nodes that disagree for longer may send a request round in circles. */
    private static final int HOPS_MAX = 3;

    /** Attempts after which the topology is asked for, though there is somebody to ask. */
    private static final int ASKED_FIRST = 3;

    private static final int DOUBLINGS_MAX = 10;

    private final Cluster cluster;
    private final Frame request;
    private final @Nullable Round round;
    private final Backoff backoff = new Backoff();
    private @Nullable GroupRoute group;
    private @Nullable Exchange exchange;
    private @Nullable Node node;
    private @Nullable Node unreachable;
    private @Nullable Failure refusal;
    private @Nullable Peer answeredBy;
    private int attempts;
    private int hops;
    private int abandoned;
    private boolean uncertain;
    private String reason = "";

    /** For {@code group}'s leader, or with null for any node. */
    Call(Cluster cluster, @Nullable GroupRoute group, Frame request, @Nullable Round round) {
        this.cluster = cluster;
        this.group = group;
        this.request = request;
        this.round = round;
    }

    /** The first attempt, not sent yet, if the leader is known and connected. */
    @Nullable Exchange offer(Thread waiter) {
        Node leader = group == null ? null : group.leader();
        Link link = leader == null ? null : leader.openLink();
        if (link == null) {
            return null;
        }
        node = leader;
        attempts = 1;
        Exchange offered = new Exchange(link, request, round, waiter);
        exchange = offered;
        cluster.discovery().poll(link, offered.sentNanos);
        return offered;
    }

    /** Sends the first attempt, so that other calls can follow it before there is an answer. */
    void begin(Deadline deadline) throws ClientException {
        Exchange unused = send(deadline);
    }

    /**
     * Tries until there is a definite answer; null when the time is up or the call was cancelled,
     * and may be called again.
     */
    @Nullable Frame drive(Deadline deadline) throws ClientException {
        deadline.count();
        while (true) {
            Exchange sent = exchange != null ? exchange : send(deadline);
            if (sent != null) {
                long check = System.nanoTime() + checkNanos();
                sent.link.await(sent, check - deadline.nanos() < 0 ? check : deadline.nanos());
                Frame reply = sent.reply();
                IOException lost = sent.lost();
                if (reply == null && lost == null) {
                    if (deadline.isOver()) {
                        boolean unused = closeIfSilent(sent, System.nanoTime());
                        return null;
                    }
                    watch(sent, deadline);
                    continue;
                }
                exchange = null;
                if (reply == null) {
                    lost(sent, lost);
                } else if (isDefinite(reply)) {
                    cluster.answered(sent.link, reply);
                    answeredBy = sent.link.peer();
                    return reply;
                } else if (refused(reply, deadline)) {
                    continue;
                }
            }
            if (!backoff.pause(deadline)) {
                return null;
            }
        }
    }

    void handTo(Thread waiter) {
        Exchange sent = exchange;
        if (sent != null) {
            sent.waiter = waiter;
        }
    }

    /**
     * Ends the call without an answer; one that came at the last moment is returned, unless it only
     * says where else to ask. Who cannot take the request back waits for the thread that is just
     * ending it, or is just starting it: that one was offered, and is in the link's table in a
     * moment.
     */
    @SuppressWarnings("ThreadPriorityCheck")
    @Nullable Frame giveUp() {
        Exchange sent = exchange;
        if (sent == null) {
            return null;
        }
        while (!sent.isDone()) {
            if (sent.link.abandon(sent)) {
                return null;
            }
            Thread.yield();
        }
        Frame late = sent.reply();
        answeredBy = sent.link.peer();
        return late != null && !(late instanceof Redirect) && isDefinite(late) ? late : null;
    }

    /** Who gave the answer, if there is a definite one. */
    @Nullable Peer answeredBy() {
        return answeredBy;
    }

    boolean outcomeUnknown() {
        Exchange sent = exchange;
        return uncertain || (sent != null && !(sent.lost() instanceof NotSent));
    }

    /** Why there is no answer yet. */
    String reason() {
        String unreachable = cluster.unreachable();
        if (unreachable != null) {
            return unreachable;
        }
        boolean waiting = reason.isEmpty() || (exchange != null && isOverdue(exchange));
        return waiting && node != null ? node + " has not replied" : reason;
    }

    private boolean isOverdue(Exchange sent) {
        return System.nanoTime() - sent.sentNanos >= cluster.answerTimeoutNanos() / 2;
    }

    /** The last failure that asked for a retry, if that is why there is no answer. */
    @Nullable Failure refusal() {
        return refusal;
    }

    /** The error that an answer which is not the expected one stands for. */
    static ClientException failure(Frame answer) {
        return answer instanceof Failure failure
                ? new ClientException(failure)
                : new ClientException(
                        "08P01", Retry.UNKNOWN, "a server answered with an unexpected " + answer);
    }

    private static boolean isDefinite(Frame reply) {
        if (reply instanceof Redirect redirect) {
            return switch (redirect.reason()) {
                case MOVED, EXPIRED -> true;
                case NOT_LEADER, NOT_READY -> false;
            };
        }
        return !(reply instanceof Failure failure) || failure.retry() == Retry.NEVER;
    }

    /** How long to wait before looking whether the node is silent or the call was cancelled. */
    private long checkNanos() {
        return Math.min(cluster.answerTimeoutNanos() / 4, ClientLimits.CANCEL_MILLIS * 1_000_000L);
    }

    private @Nullable Exchange send(Deadline deadline) throws ClientException {
        if (attempts > 1 && cluster.isLost(group) && !knowsWhomToAsk()) {
            cluster.discovery().refresh(null, deadline);
        }
        Node to = cluster.pick(group, attempts++, unreachable);
        node = to;
        try {
            Link link = to.link(deadline);
            Exchange attempt = new Exchange(link, request, round, Thread.currentThread());
            exchange = attempt;
            cluster.discovery().poll(link, attempt.sentNanos);
            link.start(attempt, deadline);
            return attempt;
        } catch (IOException e) {
            unreachable(to, e);
            return null;
        }
    }

    /**
     * Right after a leader was lost, another member is the first to know who leads next, and has
     * the request wait until it does.
     */
    private boolean knowsWhomToAsk() {
        return attempts <= ASKED_FIRST
                && group != null
                && cluster.isConnected(group.members(), unreachable);
    }

    private void lost(Exchange sent, @Nullable IOException cause) {
        Node at = node;
        if (!(cause instanceof NotSent)) {
            uncertain = true;
        }
        if (at != null && cause != null && !sent.link.isOpen()) {
            unreachable(at, cause);
        }
    }

    private void unreachable(Node at, IOException cause) {
        cluster.discovery().connectionLost();
        unreachable = at;
        refusal = null;
        reason = at + ": " + cause.getMessage();
        if (group != null) {
            group.notLedBy(at);
        }
    }

    /**
     * True if the next node is to be asked without a pause: the one that the reply names as the
     * leader, which happens a few times at most; or once the same, which has just stepped down and
     * is the first to know who leads now.
     */
    private boolean refused(Frame reply, Deadline deadline) {
        boolean steppedDown = false;
        if (reply instanceof Failure failure) {
            steppedDown = !uncertain && failure.retry() == Retry.UNKNOWN;
            uncertain |= steppedDown;
            refusal = failure;
            reason = node + ": " + failure.message();
        } else if (reply instanceof Redirect redirect) {
            refusal = null;
            reason = node + ": redirected, " + redirect.reason() + " " + redirect.leaderNodeId();
            Node at = node;
            if (group == null && redirect.reason() == RedirectReason.NOT_LEADER) {
                group = cluster.group(redirect.group());
            }
            if (group != null && at != null) {
                cluster.redirected(group, at, redirect, deadline);
                Node leader = group.leader();
                return leader != null && leader != at && hops++ < HOPS_MAX;
            }
        }
        return steppedDown;
    }

    private void watch(Exchange sent, Deadline deadline) {
        long timeout = cluster.answerTimeoutNanos();
        long now = System.nanoTime();
        Node at = node;
        if (at == null || now - sent.sentNanos < timeout / 2) {
            return;
        }
        if (closeIfSilent(sent, now)) {
            return;
        }
        boolean elsewhere = now - sent.sentNanos >= timeout << Math.min(abandoned, DOUBLINGS_MAX);
        if (group != null) {
            sent.link.leave(sent);
            cluster.discovery().refresh(at, deadline);
            sent.away = false;
            Node leader = group.leader();
            elsewhere = leader != null && leader != at;
        }
        if (elsewhere && sent.link.abandon(sent)) {
            abandoned++;
            uncertain = true;
            reason = at + " has not replied";
            exchange = null;
        }
    }

    /**
     * Whether a ping has been unanswered for too long. If none is under way, one is from now on.
     */
    private boolean closeIfSilent(Exchange sent, long now) {
        long timeout = cluster.answerTimeoutNanos();
        Node at = node;
        if (at == null || now - sent.link.pingedSince(now) < timeout / 2) {
            return false;
        }
        at.silentUntil(now + timeout);
        sent.link.close(
                new IOException("has not answered a ping for " + timeout / 2_000_000 + " ms"));
        return true;
    }
}
