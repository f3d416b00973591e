package io.nextval.server.state.view;

import java.util.List;

/**
 * A schema as the catalog knows it.
 *
 * @param name its name
 * @param id identifies this incarnation of the schema, and is never reused; 0 is public
 * @param owner the user who may drop it, grant and revoke; 0 if only superusers may
 * @param grants by user; none for the owner unless privileges were revoked from it
 */
public record SchemaInfo(String name, long id, long owner, List<Grant> grants) {
    public SchemaInfo {
        grants = List.copyOf(grants);
    }

    /** A schema without an owner or grants. */
    public SchemaInfo(String name, long id) {
        this(name, id, 0, List.of());
    }

    /**
     * Whether the user, assumed not to be a superuser, has at least one of the privileges.
     *
     * @param anyOf bits of {@link io.nextval.server.command.value.Privileges}
     */
    public boolean allows(long userId, int anyOf) {
        return Access.allows(owner, grants, userId, anyOf);
    }

    public Access access() {
        return new Access(owner, grants);
    }

    public SchemaInfo with(Access access) {
        return new SchemaInfo(name, id, access.owner(), access.grants());
    }
}
