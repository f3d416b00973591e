package io.nextval.server.execution.context;

import io.nextval.server.query.run.Actor;

/**
 * What a statement is planned with: what the catalog said, and who asks. For one attempt at one
 * statement, on one thread.
 *
 * @param users empty if the statement neither names any nor comes from one
 */
public record PlanningContext(Schemas schemas, Users users) {
    public Actor actor() {
        return users.actor();
    }
}
