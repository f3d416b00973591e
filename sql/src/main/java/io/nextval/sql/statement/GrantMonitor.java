package io.nextval.sql.statement;

import java.util.List;

/**
 * {@code GRANT pg_monitor TO name, …} or {@code REVOKE pg_monitor FROM name, …}. Members see the
 * figures of all sequences, but neither keys nor accounts.
 */
public record GrantMonitor(boolean revoke, List<UserReference> members) implements Statement {
    /** The only role that has members. */
    public static final String ROLE = "pg_monitor";

    public GrantMonitor {
        members = List.copyOf(members);
    }
}
