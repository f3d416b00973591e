package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

/**
 * A user as the catalog knows it.
 *
 * @param id identifies this user, and is never reused; starts at 1
 * @param name may be given to another user once this one is dropped
 * @param superuser whether the user passes every check
 * @param verifier the password verifier, or null; must never be displayed or logged
 * @param monitor whether the user is a member of pg_monitor
 */
public record UserInfo(
        long id, String name, boolean superuser, @Nullable String verifier, boolean monitor) {
    /** A user who is not a member of pg_monitor. */
    public UserInfo(long id, String name, boolean superuser, @Nullable String verifier) {
        this(id, name, superuser, verifier, false);
    }

    /** Returns the same user as a member of pg_monitor, or not. */
    public UserInfo withMonitor(boolean member) {
        return new UserInfo(id, name, superuser, verifier, member);
    }

    /** Omits the verifier, so that it reaches no log or message. */
    @Override
    public String toString() {
        return "UserInfo[id=" + id + ", name=" + name + ", superuser=" + superuser + "]";
    }
}
