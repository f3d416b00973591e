package io.nextval.server.security.auth;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The users of the cluster. Any thread; never blocks. */
public interface LoginUsers {

    /** The users as this node knows them; they may be old. */
    List<LoginUser> known();

    /**
     * The users as they are now: a change that was acknowledged anywhere is in it. Fails while
     * nobody can say.
     */
    CompletableFuture<List<LoginUser>> now();

    /** The same; but while nobody can say, those that this node knows. Never fails. */
    default CompletableFuture<List<LoginUser>> nowOrKnown() {
        return now().exceptionally(unanswered -> known());
    }

    /**
     * A login that asked for {@link #now} has succeeded, so the next one need not be slowed down.
     */
    default void loginSucceeded() {}

    /** False while this node has not joined its cluster, and so knows no users. */
    boolean ready();
}
