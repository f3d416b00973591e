package io.nextval.server.security.auth;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cluster's users, as the {@link Authenticator} reads them. Thread-safe and non-blocking. */
public interface LoginUsers {

    /**
     * Returns this node's local copy, which may lack recent changes. The list is empty while the
     * node is catching up, because a partly replayed catalog can contain any earlier state.
     */
    List<LoginUser> known();

    /**
     * Returns the current users, including every acknowledged change. Fails while the catalog is
     * unavailable.
     */
    CompletableFuture<List<LoginUser>> now();

    /**
     * The users against which a login is checked.
     *
     * @param current false for the local copy, which can admit a client but cannot prove that its
     *     credentials are wrong
     */
    record Lookup(List<LoginUser> users, boolean current) {}

    /**
     * Returns {@link #now}, or {@link #known} while the catalog is unavailable. Fails with a {@link
     * LoginException} of SQLSTATE 57P03 if neither has users to offer.
     */
    default CompletableFuture<Lookup> nowOrKnown() {
        return now().thenApply(users -> new Lookup(users, true))
                .exceptionallyCompose(
                        unanswered -> {
                            List<LoginUser> known = known();
                            return known.isEmpty()
                                    ? CompletableFuture.failedFuture(LoginException.catchingUp())
                                    : CompletableFuture.completedFuture(new Lookup(known, false));
                        });
    }

    /**
     * Reports that a login which used {@link #now} succeeded, so the next one need not be delayed.
     */
    default void loginSucceeded() {}

    /** Returns false while this node can supply neither the current users nor a local copy. */
    boolean ready();
}
