package io.nextval.server.node;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.security.auth.CoalescedRead;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.UserInfo;
import io.nextval.server.threads.Background;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Supplies the catalog's users to the authenticator; empty until this node has opened the catalog.
 * Thread-safe.
 *
 * <p>A node that opens the catalog replays its log, and passes through states in which users are
 * missing, have old passwords or were not dropped yet. The node cannot tell from its own log where
 * the replay ends. So its replica serves logins only after a linearizable read has succeeded on it,
 * and only while it is at least as recent as the latest such read: a node also reopens a group when
 * it becomes a learner.
 */
public final class CatalogLoginUsers implements LoginUsers, AutoCloseable {
    /** After this timeout, a login falls back to this node's replica of the catalog. */
    private static final long READ_MILLIS_MAX = 2_000;

    private static final long CATCH_UP_POLL_MILLIS = 100;
    private static final long NEVER = -1;

    /** The catalog's applied entries at the latest linearizable read. */
    private final AtomicLong confirmedEntries = new AtomicLong(NEVER);

    private final CoalescedRead<List<LoginUser>> read = new CoalescedRead<>(this::readUsers);
    private volatile @Nullable ClusterView view;
    private volatile boolean closed;

    /** Makes the users available, once the node has joined its groups. */
    public void join(ClusterView joined) {
        view = joined;
        catchUp();
    }

    /** Repeats the first read, so that the replica can serve logins if the quorum is lost later. */
    private void catchUp() {
        if (closed || confirmedEntries.get() != NEVER) {
            return;
        }
        CompletableFuture<?> attempt =
                ready() ? readUsers() : CompletableFuture.completedFuture(null);
        var unused =
                attempt.whenCompleteAsync(
                        (users, failure) -> catchUp(),
                        Background.after(CATCH_UP_POLL_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Returns whether this node's replica has users, however old it is. */
    boolean anyExist() {
        GroupReplica catalog = catalog();
        return catalog != null && !catalog.state().users().isEmpty();
    }

    @Override
    public boolean ready() {
        GroupReplica catalog = catalog();
        return catalog != null
                && (confirmedEntries.get() != NEVER
                        || (catalog.hasAppliedTerm() && !catalog.leader().isEmpty()));
    }

    @Override
    public List<LoginUser> known() {
        GroupReplica catalog = catalog();
        long confirmed = confirmedEntries.get();
        if (catalog == null || confirmed == NEVER || catalog.diverges()) {
            return List.of();
        }
        GroupState state = catalog.state();
        boolean behindLeader = !catalog.keepsUp() && !catalog.leader().isEmpty();
        return behindLeader || state.appliedEntries() < confirmed ? List.of() : loginUsers(state);
    }

    @Override
    public CompletableFuture<List<LoginUser>> now() {
        return read.now();
    }

    @Override
    public void loginSucceeded() {
        read.endPause();
    }

    private CompletableFuture<List<LoginUser>> readUsers() {
        GroupReplica catalog = catalog();
        if (catalog == null) {
            return CompletableFuture.completedFuture(List.of());
        }
        return catalog.read(this::confirmed).orTimeout(READ_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private List<LoginUser> confirmed(GroupState state) {
        confirmedEntries.accumulateAndGet(state.appliedEntries(), Math::max);
        return loginUsers(state);
    }

    private @Nullable GroupReplica catalog() {
        ClusterView joined = view;
        return joined == null ? null : joined.replica(GroupState.CATALOG_GROUP);
    }

    private static List<LoginUser> loginUsers(GroupState state) {
        List<UserInfo> users = state.users();
        List<LoginUser> loginUsers = new ArrayList<>(users.size());
        for (UserInfo user : users) {
            loginUsers.add(new LoginUser(user.id(), user.name(), user.verifier()));
        }
        return loginUsers;
    }

    @Override
    public void close() {
        closed = true;
    }
}
