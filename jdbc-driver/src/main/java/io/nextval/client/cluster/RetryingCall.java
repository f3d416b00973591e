package io.nextval.client.cluster;

import io.nextval.client.CallMetrics;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.NotSent;
import io.nextval.client.connection.Peer;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends one frame, unchanged, to one node after another until a node gives a definite response.
 * Each attempt is an {@link Exchange}. One thread drives the call at a time.
 *
 * <p>The outcome becomes unknown in two cases. Either an attempt was written, wholly or in part,
 * and got no reply because its link was lost or the call moved to another node. Or the node reports
 * an unknown outcome, as a leader does that steps down with the request in its log. A redirect or a
 * safely retryable failure proves only that this attempt was not executed. It says nothing about
 * earlier attempts, so an unknown outcome stays unknown.
 *
 * <p>If a node has not replied after half of {@code answerTimeout}, the call pings it and asks the
 * other nodes for the leader. If another node is the leader, the request goes there immediately. If
 * the ping is still unanswered at the full timeout, the call closes the link, which moves all
 * requests of that link. If the node answers pings but not the request, the call keeps waiting,
 * because the node may lack a quorum. A call with a shorter deadline also checks or sends the ping,
 * so that the client leaves an unresponsive node even if every call times out early.
 *
 * <p>A request that any node can serve moves to another node after {@code answerTimeout}. That
 * timeout doubles with each move, so that a slow query can complete. A node that is cut off from
 * its peers answers pings but holds queries, so the call tries each node before it returns to one,
 * and later calls begin with the node that has answered. If a node redirects such a request to a
 * group's leader, the call follows that group from then on.
 *
 * <p>If the call cannot connect to its group's leader, or to any of its voters, it asks for a
 * {@link Detour} and keeps retrying until the node has a link.
 *
 * <p>After its first few retries, the call waits for its turn in a {@link RetryQueue}.
 *
 * <p>While a {@link CircuitBreaker} of the call is open, the call withdraws its attempt and throws.
 * As after any exception, a caller whose request changes state must check {@link #outcomeUnknown}.
 */
public final class RetryingCall {
    /**
     * The most redirects that are followed without backoff. Nodes that disagree about the leader
     * can redirect a request in a cycle.
     */
    private static final int HOPS_MAX = 3;

    /**
     * The number of attempts after which the topology is refreshed even if a member is connected.
     */
    private static final int ATTEMPTS_BEFORE_REFRESH = 3;

    /**
     * The retries that need no turn. After them, NOT_READY also makes the call ask the other nodes
     * for the leader, because a former leader that is restarting may give that reply forever.
     */
    private static final int FREE_RETRIES = 3;

    private static final int DOUBLINGS_MAX = 10;

    /** A group cannot serve now. For a call with a key, the outcome may also be unknown. */
    private static final String UNAVAILABLE = "57P03";

    /** The SQLSTATE class of a limit, which may refuse a probe and still admit other calls. */
    private static final String LIMIT_REACHED = "53";

    /** Decides whether a call with a key may make another attempt. */
    public interface Guard {
        /** Runs before each attempt of {@link #drive}, and ends the call if it throws. */
        void beforeAttempt() throws ClientException;
    }

    private final Cluster cluster;
    private final Frame request;

    private final Backoff backoff = new Backoff();

    /** Null unless this is a call with a key. */
    private @Nullable Guard guard;

    /** The session of the request id in the frame; null if it has none. */
    private @Nullable ClientSession session;

    /** The nodes that have failed a request that any node can serve, in the current round. */
    private List<Node> failed = List.of();

    /** Whether this is the probe of a {@link CircuitBreaker}, which no breaker stops. */
    private boolean probe;

    private @Nullable GroupRoute group;
    private @Nullable Exchange exchange;
    private @Nullable Node node;
    private @Nullable Node unreachable;
    private @Nullable Node needed;
    private @Nullable Failure refusal;
    private @Nullable Peer answeredBy;
    private int attempts;
    private int hops;
    private int abandoned;
    private boolean uncertain;
    private boolean refusedBeforeTheLog;
    private String reason = "";

    /** What the last reply said about a missing leader. Attempts on dead nodes must not hide it. */
    private String noLeader = "";

    /** Creates a call to the leader of {@code group}, or to any node if {@code group} is null. */
    public RetryingCall(Cluster cluster, @Nullable GroupRoute group, Frame request) {
        this.cluster = cluster;
        this.group = group;
        this.request = request;
    }

    /**
     * Queues the first attempt on its link, without blocking. Returns null unless the leader is
     * known and connected.
     */
    public @Nullable Exchange offer() {
        Node leader = group == null ? null : group.leader();
        Link link = leader == null ? null : leader.openLink();
        if (link == null || outage() != null) {
            return null;
        }
        Exchange offered = attemptOn(link);
        if (!link.offer(offered)) {
            return null;
        }
        node = leader;
        attempts = 1;
        exchange = offered;
        return offered;
    }

    private Exchange attemptOn(Link link) {
        Exchange attempt = new Exchange(link, request, Thread.currentThread());
        cluster.discovery().poll(link, attempt.sentNanos);
        Node target = link.isForwarded() ? cluster.node(link.welcome().nodeId()) : null;
        if (target != null) {
            target.retryDirectPath(attempt.sentNanos);
        }
        return attempt;
    }

    /** Creates a call for the number of a key. */
    public static RetryingCall ofKey(
            Cluster cluster, @Nullable GroupRoute group, Frame request, Guard guard) {
        RetryingCall call = new RetryingCall(cluster, group, request);
        call.guard = guard;
        return call;
    }

    static RetryingCall ofProbe(Cluster cluster, @Nullable GroupRoute group, Frame request) {
        RetryingCall call = new RetryingCall(cluster, group, request);
        call.probe = true;
        return call;
    }

    /**
     * Prepares an attempt, so that calls can be pipelined; null if no node can be reached. The
     * caller must queue it on its link, and call {@link #flush} before it waits for any of the
     * calls.
     */
    public @Nullable Exchange prepare(Deadline deadline) throws ClientException {
        failIfDown();
        return send(deadline, true);
    }

    /** As {@link #prepare}, on the link of the attempt of another call. Never connects. */
    public void follow(RetryingCall previous) {
        Exchange before = previous.exchange;
        node = previous.node;
        reason = previous.reason;
        if (before != null) {
            attempts = Math.max(attempts, 1);
            Exchange attempt = attemptOn(before.link);
            attempt.away = true;
            exchange = attempt;
        }
    }

    public @Nullable Exchange attempt() {
        return exchange;
    }

    /** Stops waiting for the current attempt, unless it has ended. Its outcome is then unknown. */
    public void withdraw() {
        Exchange sent = exchange;
        if (sent != null && sent.link.abandon(sent)) {
            abandoned++;
            uncertain = true;
            reason = node + " has not replied";
            exchange = null;
        }
    }

    public void flush() {
        Exchange sent = exchange;
        if (sent != null) {
            sent.link.flush();
        }
    }

    /**
     * Retries until there is a definite response. Returns null on timeout or cancellation, and may
     * then be called again.
     */
    public @Nullable Frame drive(Deadline deadline) throws ClientException {
        return drive(deadline, true);
    }

    /** Without {@code retries}, this makes no attempt, and returns null if it would need one. */
    public @Nullable Frame drive(Deadline deadline, boolean retries) throws ClientException {
        deadline.count();
        try {
            return attemptUntilDefinite(deadline, retries);
        } catch (ClientException e) {
            // The cause, such as a closed client or an open breaker, may apply to all calls.
            cluster.retries(group).releaseAll();
            throw e;
        }
    }

    private @Nullable Frame attemptUntilDefinite(Deadline deadline, boolean retries)
            throws ClientException {
        while (true) {
            failIfDown();
            if (exchange == null && !retries) {
                return null;
            } else if (exchange == null && guard != null) {
                guard.beforeAttempt();
            }
            Exchange sent = exchange != null ? exchange : send(deadline, false);
            if (sent != null) {
                sent.waiter = Thread.currentThread();
                sent.away = false;
                sent.link.awaitOrCheck(sent, cluster.answerTimeoutNanos(), deadline);
                Frame reply = sent.reply();
                IOException lost = sent.lost();
                if (reply == null && lost == null) {
                    suspect();
                    if (deadline.isOver()) {
                        boolean unused = node != null && node.closeIfSilent(sent.link);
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
                    cluster.retries(group).releaseAll();
                    answeredBy = sent.link.peer();
                    refusedBeforeTheLog = sent.wasRefusedBeforeTheLog();
                    if (group != null && node != null) {
                        group.answeredBy(node);
                    } else if (node != null && attempts > 1) {
                        cluster.prefer(node);
                    }
                    return reply;
                } else if (refused(reply, deadline)) {
                    continue;
                }
            }
            suspect();
            if (!retries || !backoff.pause(deadline) || !awaitTurn(deadline)) {
                return null;
            }
        }
    }

    /** A call that was refused for a reason of its own must not hold up the others. */
    private boolean awaitTurn(Deadline deadline) {
        return probe
                || backoff.failures() <= FREE_RETRIES
                || (refusal != null && !refusal.sqlState().equals(UNAVAILABLE))
                || cluster.retries(group).awaitTurn(deadline);
    }

    /**
     * Makes the session {@linkplain ClientSession#drain drain} if this call loses its connection.
     */
    public void belongsTo(ClientSession issuer) {
        session = issuer;
    }

    public void leave() {
        Exchange sent = exchange;
        if (sent != null) {
            sent.link.leave(sent);
        }
    }

    /**
     * Abandons the call. Returns a definite response that arrived at the last moment, unless it is
     * a redirect. If the exchange cannot be withdrawn, another thread is completing it, and this
     * method waits for that thread.
     */
    @SuppressWarnings("ThreadPriorityCheck")
    public @Nullable Frame giveUp() {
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
        refusedBeforeTheLog = sent.wasRefusedBeforeTheLog();
        return late != null && !(late instanceof Redirect) && isDefinite(late) ? late : null;
    }

    /** Returns the node that gave the definite response, if there is one. */
    public @Nullable Peer answeredBy() {
        return answeredBy;
    }

    public boolean outcomeUnknown() {
        Exchange sent = exchange;
        return uncertain || (sent != null && !(sent.lost() instanceof NotSent));
    }

    /** Returns whether an attempt before the current or last one may have been executed. */
    public boolean earlierAttemptUnknown() {
        return uncertain;
    }

    /** Returns whether the node has marked its definite response as a refusal before the log. */
    public boolean wasRefusedBeforeTheLog() {
        return refusedBeforeTheLog;
    }

    /** Returns why there is no response yet. */
    public String reason() {
        String unreachable = cluster.unreachable();
        if (unreachable != null) {
            return unreachable;
        }
        boolean waiting = reason.isEmpty() || (exchange != null && isOverdue(exchange));
        return (waiting && node != null ? node + " has not replied" : reason)
                + noLeader
                + noDetour();
    }

    private String noDetour() {
        String problem = needed == null ? "" : needed.detourProblem();
        return problem.isEmpty() ? "" : "; no node forwards to " + needed + ": " + problem;
    }

    private boolean isOverdue(Exchange sent) {
        return System.nanoTime() - sent.sentNanos >= cluster.answerTimeoutNanos() / 2;
    }

    /** Returns the last retryable failure, if that is why there is no response. */
    public @Nullable Failure refusal() {
        return refusal;
    }

    private boolean isDefinite(Frame reply) {
        if (reply instanceof Redirect redirect) {
            return switch (redirect.reason()) {
                case MOVED, EXPIRED -> true;
                case NOT_LEADER, NOT_READY -> false;
            };
        }
        return !(reply instanceof Failure failure)
                || failure.retry() == Retry.NEVER
                || (probe && failure.sqlState().startsWith(LIMIT_REACHED));
    }

    private boolean failsFast() {
        return cluster.failFastAfterMillis() > 0 && !probe;
    }

    private @Nullable String outage() {
        return failsFast() ? cluster.outage(group) : null;
    }

    private void suspect() {
        if (failsFast()) {
            cluster.suspect(group);
        }
    }

    private void failIfDown() throws ClientException {
        String outage = outage();
        Exchange sent = exchange;
        // An exchange that cannot be withdrawn may have a reply, which the caller must get.
        if (outage != null && (sent == null || sent.link.abandon(sent))) {
            uncertain |= sent != null;
            exchange = null;
            throw new ClientException(
                    ClientException.NO_ANSWER,
                    Retry.SAFE,
                    outage + "; " + ClientException.NOTHING_DONE);
        }
    }

    /** Sends an attempt, or only prepares it if it is pipelined. */
    private @Nullable Exchange send(Deadline deadline, boolean pipelined) throws ClientException {
        if (attempts > 1 && (group == null || group.leader() == null) && !hasConnectedMember()) {
            cluster.discovery().refresh(null, deadline);
        }
        if (group == null && node != null) {
            failed = failed.contains(node) ? new ArrayList<>() : new ArrayList<>(failed);
            failed.add(node);
        }
        Node to = cluster.pick(group, attempts, unreachable, group == null ? failed : List.of());
        if (attempts > 0 && !probe && CallMetrics.OF_JVM != null) {
            CallMetrics.OF_JVM.retry();
        }
        attempts++;
        node = to;
        try {
            Link link = to.link(deadline);
            Exchange attempt = attemptOn(link);
            exchange = attempt;
            if (pipelined) {
                // The thread may wait for other calls first, and cannot read this link until then.
                attempt.away = true;
            } else {
                link.start(attempt, deadline);
            }
            return attempt;
        } catch (IOException e) {
            boolean leads = group != null && group.leader() == to;
            unreachable(to, e);
            if (leads || (group != null && !cluster.isConnected(group.members(), null))) {
                need(to);
            }
            return null;
        }
    }

    /** Notes that the call cannot succeed without a link to this node. */
    private void need(Node target) throws ClientException {
        needed = target;
        target.detourIfOutOfReach();
    }

    /**
     * Returns whether to try another member before refreshing the topology. After a leader fails,
     * the other members learn of its successor first, and they hold the request until then.
     */
    private boolean hasConnectedMember() {
        return attempts <= ATTEMPTS_BEFORE_REFRESH
                && cluster.isConnected(
                        group == null ? cluster.order() : group.members(), unreachable);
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
        if (session != null) {
            session.drain();
        }
        cluster.discovery().connectionLost();
        unreachable = at;
        refusal = null;
        reason = at + ": " + cause.getMessage();
        if (group != null) {
            group.notLedBy(at);
        }
    }

    /**
     * Handles a redirect or a retryable failure. Returns true if the next attempt needs no backoff:
     * either the reply names another leader (at most {@link #HOPS_MAX} times), or the node has just
     * stepped down and will be the first to know the new leader (once).
     */
    private boolean refused(Frame reply, Deadline deadline) throws ClientException {
        boolean steppedDown = false;
        noLeader = "";
        if (reply instanceof Failure failure) {
            steppedDown = !uncertain && failure.retry() == Retry.UNKNOWN;
            uncertain |= steppedDown || (guard != null && failure.sqlState().equals(UNAVAILABLE));
            refusal = failure;
            reason = node + ": " + failure.message();
            if (group != null && isQuery() && failure.sqlState().equals(UNAVAILABLE)) {
                // A former leader does not redirect a query that it has tried to serve itself.
                cluster.discovery().refresh(node, deadline);
            }
        } else if (reply instanceof Redirect redirect) {
            refusal = null;
            String named = redirect.leaderNodeId();
            reason = (node + ": redirected, " + redirect.reason() + " " + named).strip();
            if (redirect.reason() == RedirectReason.NOT_LEADER && named.isEmpty()) {
                noLeader =
                        "; "
                                + node
                                + " knows no leader of group "
                                + redirect.group()
                                + ", which may have lost its quorum: run nextval status";
            }
            Node at = node;
            // The node routes a query by its own slot map, which may be newer than this client's.
            if ((group == null || isQuery()) && redirect.reason() == RedirectReason.NOT_LEADER) {
                group = cluster.group(redirect.group());
            }
            if (group != null && at != null) {
                if (redirect.reason() == RedirectReason.NOT_LEADER) {
                    cluster.redirected(group, at, redirect, deadline);
                } else if (backoff.failures() > FREE_RETRIES) {
                    cluster.discovery().refresh(at, deadline);
                }
                Node leader = group.leader();
                if (leader != null) {
                    need(leader);
                }
                return leader != null && leader != at && hops++ < HOPS_MAX;
            }
        }
        return steppedDown;
    }

    private boolean isQuery() {
        return request instanceof Execute execute && execute.ticket() == null;
    }

    private void watch(Exchange sent, Deadline deadline) {
        long timeout = cluster.answerTimeoutNanos();
        long now = System.nanoTime();
        Node at = node;
        if (at == null || now - sent.sentNanos < timeout / 2 || at.closeIfSilent(sent.link)) {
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
        if (elsewhere) {
            withdraw();
        }
    }
}
