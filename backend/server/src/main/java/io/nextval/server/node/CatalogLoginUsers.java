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

/** The users in the catalog, for logins; none before this node has joined the catalog. */
public final class CatalogLoginUsers implements LoginUsers {
    /** A login that no catalog answers for so long goes by what this node knows. */
    private static final long LOOK_MILLIS_MAX = 2_000;

    private final CoalescedRead<List<LoginUser>> look = new CoalescedRead<>(this::look);
    private volatile @Nullable ClusterView view;

    /** From here on the users are known. */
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
        return catalog == null ? List.of() : accounts(catalog.state());
    }

    @Override
    public CompletableFuture<List<LoginUser>> now() {
        return look.now();
    }

    @Override
    public void loginSucceeded() {
        look.endPause();
    }

    private CompletableFuture<List<LoginUser>> look() {
        GroupReplica catalog = catalog();
        if (catalog == null) {
            return CompletableFuture.completedFuture(List.of());
        }
        return catalog.read(CatalogLoginUsers::accounts)
                .orTimeout(LOOK_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private @Nullable GroupReplica catalog() {
        ClusterView joined = view;
        return joined == null ? null : joined.replica(GroupState.CATALOG_GROUP);
    }

    private static List<LoginUser> accounts(GroupState state) {
        List<UserInfo> users = state.users();
        List<LoginUser> accounts = new ArrayList<>(users.size());
        for (UserInfo user : users) {
            accounts.add(new LoginUser(user.id(), user.name(), user.verifier()));
        }
        return accounts;
    }
}
