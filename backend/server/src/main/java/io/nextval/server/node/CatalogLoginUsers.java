package io.nextval.server.node;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.security.auth.CoalescedRead;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.UserInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Supplies the catalog's users to the authenticator; empty until this node has opened the catalog.
 * Thread-safe.
 */
public final class CatalogLoginUsers implements LoginUsers {
    /** After this timeout, a login falls back to this node's replica of the catalog. */
    private static final long READ_MILLIS_MAX = 2_000;

    private final CoalescedRead<List<LoginUser>> read = new CoalescedRead<>(this::readUsers);
    private volatile @Nullable ClusterView view;

    /** Makes the users available, once the node has joined its groups. */
    public void join(ClusterView joined) {
        view = joined;
    }

    @Override
    public boolean ready() {
        return view != null;
    }

    @Override
    public List<LoginUser> known() {
        GroupReplica catalog = catalog();
        return catalog == null ? List.of() : loginUsers(catalog.state());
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
        return catalog.read(CatalogLoginUsers::loginUsers)
                .orTimeout(READ_MILLIS_MAX, TimeUnit.MILLISECONDS);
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
}
