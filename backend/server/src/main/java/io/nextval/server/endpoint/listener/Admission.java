package io.nextval.server.endpoint.listener;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts a node's connections and pending logins, and decides whether to admit another.
 * Thread-safe; called a few times per connection.
 */
public final class Admission {
    private final Map<String, Integer> loginsPerHost = new HashMap<>();
    private int connections;
    private int logins;
    private int refusals;

    /** The decision about a new connection. */
    public enum Verdict {
        /** It may log in. */
        ADMITTED,
        /** The client gets an error that names the limit. */
        REFUSED,
        /** The connection is closed without an error message. */
        CLOSED
    }

    /** A connection's entry in the counts; it must be released exactly once. */
    public final class Place {
        private final String host;
        private final Verdict verdict;
        private final @Nullable String refusal;
        private boolean loggedIn;
        private boolean left;

        private Place(String host, Verdict verdict, @Nullable String refusal) {
            this.host = host;
            this.verdict = verdict;
            this.refusal = refusal;
        }

        public Verdict verdict() {
            return verdict;
        }

        /** Why the connection was refused; null if it was admitted. */
        public @Nullable String refusal() {
            return refusal;
        }

        /** Removes the connection from the count of pending logins. */
        public void loggedIn() {
            synchronized (Admission.this) {
                if (!loggedIn && !left && verdict == Verdict.ADMITTED) {
                    loggedIn = true;
                    forgetLogin(host);
                }
            }
        }

        /** Removes the closed connection from the counts. */
        public void leave() {
            synchronized (Admission.this) {
                if (left) {
                    return;
                }
                left = true;
                if (verdict == Verdict.ADMITTED) {
                    connections--;
                    if (!loggedIn) {
                        forgetLogin(host);
                    }
                } else if (verdict == Verdict.REFUSED) {
                    refusals--;
                }
            }
        }
    }

    /** Counts a new connection from this address. */
    public synchronized Place enter(String host) {
        String refusal = refusal(host);
        if (refusal == null) {
            connections++;
            logins++;
            loginsPerHost.merge(host, 1, Integer::sum);
            return new Place(host, Verdict.ADMITTED, null);
        }
        if (refusals >= ServerLimits.REFUSALS.value()) {
            return new Place(host, Verdict.CLOSED, refusal);
        }
        refusals++;
        return new Place(host, Verdict.REFUSED, refusal);
    }

    private @Nullable String refusal(String host) {
        if (connections >= HeapPlan.OF_JVM.connections()) {
            return "this node has "
                    + connections
                    + " connections, which is its limit; close some, or use another node";
        }
        if (logins >= ServerLimits.LOGINS.value()) {
            return logins
                    + " connections are waiting to log in, which is the limit of this"
                    + " node; try again soon, or use another node";
        }
        int ofHost = loginsOf(host);
        return ofHost >= ServerLimits.LOGINS_PER_ADDRESS.value()
                ? ofHost
                        + " connections from "
                        + host
                        + " are waiting to log in, which is the limit for one address; try"
                        + " again soon"
                : null;
    }

    /** How many connections of an address have not logged in. */
    public synchronized int loginsOf(String host) {
        return loginsPerHost.getOrDefault(host, 0);
    }

    private void forgetLogin(String host) {
        logins--;
        loginsPerHost.computeIfPresent(host, (h, count) -> count == 1 ? null : count - 1);
    }
}
