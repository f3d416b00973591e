package io.nextval.server.query.run;

import io.nextval.server.command.Privileges;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;

import org.jspecify.annotations.Nullable;

/**
 * Whom a request acts for, and so what it may read and plan. What a command may do to a sequence is
 * decided where the command is applied. Immutable.
 *
 * @param userId id of the user, {@link #NOBODY} if nobody logged in, and then all is allowed
 * @param superuser whether the user may do everything
 * @param monitor whether the user is a member of pg_monitor
 */
public record Actor(long userId, boolean superuser, boolean monitor) {
    /** The user id of those who did not log in, and of the owner of what they made. */
    public static final long NOBODY = 0;

    /** Nobody logged in, so all is allowed. */
    public static final Actor ANYBODY = new Actor(NOBODY, false);

    /** A user who is not a member of pg_monitor. */
    public Actor(long userId, boolean superuser) {
        this(userId, superuser, false);
    }

    /** Returns the actor for a user who logged in; one who was dropped since may do nothing. */
    public static Actor of(long userId, @Nullable UserInfo user) {
        return user == null
                ? new Actor(userId, false)
                : new Actor(userId, user.superuser(), user.monitor());
    }

    /**
     * True if the user may see a sequence's metrics: its position, rate and memory. This must never
     * guard keys or accounts, which members of pg_monitor may not read.
     */
    public boolean mayMonitor(SequenceInfo sequence) {
        return monitor || may(Privileges.USAGE | Privileges.SELECT, sequence);
    }

    /** True if the user may see the clients of other users. */
    public boolean seesAllClients() {
        return monitor || unlimited();
    }

    /** True if all is allowed. */
    public boolean unlimited() {
        return superuser || userId == NOBODY;
    }

    /** True if this user, or a superuser, owns what has this owner. */
    public boolean owns(long owner) {
        return unlimited() || owner == userId;
    }

    /**
     * True if the user has one of the privileges, which are bits of {@link
     * io.nextval.server.command.Privileges}, on the sequence.
     */
    public boolean may(int anyOf, SequenceInfo sequence) {
        return unlimited() || sequence.allows(userId, anyOf);
    }

    /** True if the user has one of the privileges on the schema. */
    public boolean may(int anyOf, SchemaInfo schema) {
        return unlimited() || schema.allows(userId, anyOf);
    }
}
