package io.nextval.client.cluster;

import io.nextval.client.ClientLimits;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What the client knows about one group: its voters, its leader, and the client's session. */
public final class GroupRoute {
    private final int number;
    private final ClientSessionManager sessions;
    private final CircuitBreaker breaker;
    private final Combiner combiner;
    private final CallWindow window;
    private final RetryQueue retries = new RetryQueue(ClientLimits.RETRY_INTERVAL_NANOS);
    private volatile List<Node> members = List.of();
    private volatile @Nullable Node leader;

    GroupRoute(Cluster cluster, int number) {
        this.number = number;
        this.combiner = new Combiner(cluster.isGateway());
        // A gateway's connections and threads bound its calls. A thread of its pool must not wait
        // for a place whose holder waits for that pool.
        this.window =
                new CallWindow(
                        cluster.isGateway() ? Integer.MAX_VALUE : ClientLimits.GROUP_CALLS_MAX);
        this.sessions = new ClientSessionManager(cluster, this);
        this.breaker = new CircuitBreaker(cluster, this);
    }

    public int number() {
        return number;
    }

    public ClientSessionManager sessions() {
        return sessions;
    }

    public CallWindow window() {
        return window;
    }

    public Combiner combiner() {
        return combiner;
    }

    CircuitBreaker breaker() {
        return breaker;
    }

    RetryQueue retries() {
        return retries;
    }

    public List<Node> members() {
        return members;
    }

    void members(List<Node> nodes) {
        members = nodes;
    }

    /** Returns the presumed leader, which may be outdated; null if it is unknown. */
    public @Nullable Node leader() {
        return leader;
    }

    void leader(@Nullable Node node) {
        leader = node;
    }

    /**
     * Takes a node that has given a definite response for the leader, unless a responsive leader is
     * known. A wrong guess costs one redirect.
     */
    void answeredBy(Node node) {
        Node known = leader;
        if (known == null || (known != node && known.isSilent())) {
            leader = node;
        }
    }

    /** Forgets the presumed leader if it is still this node. */
    void notLedBy(Node node) {
        if (leader == node) {
            leader = null;
        }
    }
}
