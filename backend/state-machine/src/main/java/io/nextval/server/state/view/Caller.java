package io.nextval.server.state.view;

import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.NumberForCommand;

/**
 * The user on whose behalf a command runs.
 *
 * @param id the user id, or 0 if unauthenticated; becomes the owner of new objects
 * @param unchecked whether the caller bypasses all privilege checks
 */
public record Caller(long id, boolean unchecked) {
    /** An unauthenticated caller in a cluster that requires no login, or the cluster itself. */
    public static final Caller ANYBODY = new Caller(0, true);

    public static Caller of(AsUserCommand as) {
        return new Caller(as.userId(), as.superuser());
    }

    public static Caller of(NumberForCommand command) {
        return command.userId() == 0 ? ANYBODY : new Caller(command.userId(), command.superuser());
    }

    /** Whether the caller has at least one of the privileges on an object. */
    public boolean may(int anyOf, Access access) {
        return unchecked || access.allows(id, anyOf);
    }

    /** Whether the caller has the rights of the object's owner. */
    public boolean owns(Access access) {
        return unchecked || (id != 0 && id == access.owner());
    }
}
