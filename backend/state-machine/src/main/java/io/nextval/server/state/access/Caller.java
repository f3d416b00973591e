package io.nextval.server.state.access;

import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.NumberForCommand;

/**
 * Who asks for a command.
 *
 * @param id a user's id, 0 for somebody who did not log in; it owns what is created
 * @param unchecked whether it may do everything
 */
public record Caller(long id, boolean unchecked) {
    /** Somebody who did not log in, where nobody has to; or the cluster itself. */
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

    /** Whether the caller may do what only the object's owner may. */
    public boolean owns(Access access) {
        return unchecked || (id != 0 && id == access.owner());
    }
}
