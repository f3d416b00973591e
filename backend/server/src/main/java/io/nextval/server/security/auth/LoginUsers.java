package io.nextval.server.security.auth;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cluster's users, as the {@link Authenticator} reads them. Thread-safe and non-blocking. */
public interface LoginUsers {

    /** Returns this node's local copy, which may be stale. */
    List<LoginUser> known();

    /**
     * Returns the current users, including every acknowledged change. Fails while the catalog is
     * unavailable.
     */
    CompletableFuture<List<LoginUser>> now();

    /** Returns {@link #now}, or {@link #known} while the catalog is unavailable. Never fails. */
    default CompletableFuture<List<LoginUser>> nowOrKnown() {
        return now().exceptionally(unanswered -> known());
    }

    /**
     * Reports that a login which used {@link #now} succeeded, so the next one need not be delayed.
     */
    default void loginSucceeded() {}

    /** Returns false until this node has joined its cluster and has users to read. */
    boolean ready();
}
