package io.nextval.server.query.run;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;

import org.jspecify.annotations.Nullable;

/**
 * The user that a request runs as, which determines what it may read and plan. A command's
 * privileges on a sequence are checked when the command is applied. Immutable.
 *
 * @param userId the user's id; {@link #NOBODY} without a login, in which case everything is allowed
 * @param superuser whether the user may do everything
 * @param monitor whether the user is a member of pg_monitor
 * @param dumpUser whether the setting {@code dump_user} names the user. No command carries this, so
 *     it allows only reads.
 */
public record Actor(long userId, boolean superuser, boolean monitor, boolean dumpUser) {
    /** The user id of anonymous clients, and the owner of the objects that they create. */
    public static final long NOBODY = 0;

    /** An anonymous client, which may do everything. */
    public static final Actor ANYBODY = new Actor(NOBODY, false);

    /** A user who is not a member of pg_monitor. */
    public Actor(long userId, boolean superuser) {
        this(userId, superuser, false, false);
    }

    /** Returns the actor for an authenticated user; a dropped user has no role attributes. */
    public static Actor of(long userId, @Nullable UserInfo user) {
        return user == null
                ? new Actor(userId, false)
                : new Actor(userId, user.superuser(), user.monitor(), false);
    }

    /** Returns the same user as the dump user. */
    public Actor asDumpUser() {
        return new Actor(userId, superuser, monitor, true);
    }

    /** True if the user may read all that a dump contains, with its verifiers and secrets. */
    public boolean mayDump() {
        return dumpUser || unlimited();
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

    /** True for a superuser or an anonymous client. */
    public boolean unlimited() {
        return superuser || userId == NOBODY;
    }

    /** True if the user is this owner, or may do everything. */
    public boolean owns(long owner) {
        return unlimited() || owner == userId;
    }

    /**
     * True if the user has one of the privileges, which are bits of {@link
     * io.nextval.server.command.value.Privileges}, on the sequence.
     */
    public boolean may(int anyOf, SequenceInfo sequence) {
        return unlimited()
                || (dumpUser && (anyOf & Privileges.SELECT) != 0)
                || sequence.allows(userId, anyOf);
    }

    /** True if the user has one of the privileges on the schema. */
    public boolean may(int anyOf, SchemaInfo schema) {
        return unlimited() || schema.allows(userId, anyOf);
    }
}
