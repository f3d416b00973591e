package io.nextval.server.query.run;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.UserInfo;

import java.util.List;

/**
 * The state of the catalog group (Raft group 0) at one log index.
 *
 * @param schemas the users' schemas, by name
 * @param users the users, by name
 */
public record CatalogState(
        List<SchemaInfo> schemas, List<UserInfo> users, MoveProgress moves, String clusterId) {
    public static final CatalogState EMPTY = new CatalogState(List.of(), List.of());

    /** That of a cluster without a slot map. */
    public CatalogState(List<SchemaInfo> schemas, List<UserInfo> users) {
        this(schemas, users, MoveProgress.NONE, "");
    }

    /**
     * The name of a user; as PostgreSQL shows it if there is none of this id. What was made without
     * a login is owned by nobody, and shown as their own to those who did not log in.
     */
    public String userName(long id, SessionInfo session) {
        if (id == Actor.NOBODY && session.actor().userId() == Actor.NOBODY) {
            return session.user();
        }
        for (UserInfo user : users) {
            if (user.id() == id) {
                return user.name();
            }
        }
        return "unknown (OID=" + id + ')';
    }
}
