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

    /** Creates the state of a cluster without a slot map. */
    public CatalogState(List<SchemaInfo> schemas, List<UserInfo> users) {
        this(schemas, users, MoveProgress.NONE, "");
    }

    /**
     * Returns a user's name, or PostgreSQL's placeholder for an unknown id. An object created
     * without a login has no owner; anonymous clients see it as their own.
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
