package io.nextval.server.execution.context;

import io.nextval.server.query.run.Actor;

/**
 * The schemas and users that the catalog reported, including the caller. Used for one attempt at
 * one statement, on one thread.
 *
 * @param users empty if the statement names no user and the connection is not authenticated
 */
public record PlanningContext(Schemas schemas, Users users) {
    public Actor actor() {
        return users.actor();
    }
}
