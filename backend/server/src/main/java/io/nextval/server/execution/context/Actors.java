package io.nextval.server.execution.context;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.query.run.Actor;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Resolves the current privileges of a connection's user for each request. Thread-safe. */
public final class Actors {
    private final ClusterView view;

    public Actors(ClusterView view) {
        this.view = view;
    }

    /**
     * Resolves the user from this node's local copy.
     *
     * @throws SqlException 28000 if the user was dropped since it logged in
     */
    public Actor of(SessionUser sessionUser) throws SqlException {
        return sessionUser.loggedIn()
                ? of(sessionUser, view.user(sessionUser.userId()))
                : Actor.ANYBODY;
    }

    /** Resolves the user among those just read from the catalog. */
    public Actor of(SessionUser sessionUser, List<UserInfo> users) throws SqlException {
        if (!sessionUser.loggedIn()) {
            return Actor.ANYBODY;
        }
        for (UserInfo user : users) {
            if (user.id() == sessionUser.userId()) {
                return of(sessionUser, user);
            }
        }
        return of(sessionUser, (UserInfo) null);
    }

    private Actor of(SessionUser sessionUser, @Nullable UserInfo user) throws SqlException {
        if (user == null) {
            throw new SqlException(
                    SqlState.INVALID_AUTHORIZATION,
                    "role \"" + sessionUser.userName() + "\" does not exist",
                    "It was dropped after this connection had logged in.",
                    "connect as another user",
                    0);
        }
        Actor actor = Actor.of(user.id(), user);
        return user.name().equals(view.config().security().dumpUser()) ? actor.asDumpUser() : actor;
    }
}
