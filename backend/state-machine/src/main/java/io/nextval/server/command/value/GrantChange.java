package io.nextval.server.command.value;

import java.util.List;

/**
 * The privileges and users of a GRANT or REVOKE, without its objects. Immutable.
 *
 * @param revoke whether privileges are taken away
 * @param privileges bits of {@link Privileges}, at least one
 * @param userIds the grantees; {@link Privileges#PUBLIC} means all users
 */
public record GrantChange(boolean revoke, int privileges, List<Long> userIds) {

    /**
     * Copies the list.
     *
     * @throws CommandFormatException if there are no privileges, or no users or too many
     */
    public GrantChange {
        userIds = List.copyOf(userIds);
        Privileges.check(privileges, Privileges.ON_SEQUENCE | Privileges.ON_SCHEMA, userIds);
    }

    /** Returns this change, after checking that {@code all} includes its privileges. */
    public GrantChange within(int all) {
        Privileges.check(privileges, all, userIds);
        return this;
    }
}
