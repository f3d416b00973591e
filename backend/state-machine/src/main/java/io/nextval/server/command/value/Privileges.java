package io.nextval.server.command.value;

import java.util.List;

/** The privilege bits and special user ids. The values are part of the log and snapshot formats. */
public final class Privileges {
    public static final int USAGE = 1;
    public static final int SELECT = 2;
    public static final int UPDATE = 4;
    public static final int CREATE = 8;

    /** All privileges on a sequence. */
    public static final int ON_SEQUENCE = USAGE | SELECT | UPDATE;

    /** All privileges on a schema. */
    public static final int ON_SCHEMA = CREATE;

    /** The user id that stands for all users. */
    public static final long PUBLIC = 0;

    /** The greatest id a user can have. */
    public static final long USER_ID_MAX = Long.MAX_VALUE - 1;

    private Privileges() {}

    public static void check(int privileges, int all, List<Long> userIds) {
        if (privileges == 0 || (privileges & ~all) != 0) {
            throw new CommandFormatException(
                    "privileges " + privileges + " are none of those within " + all);
        }
        if (userIds.isEmpty() || userIds.size() > CommandLimits.GRANTS_MAX) {
            throw new CommandFormatException(
                    userIds.size()
                            + " users in one statement are not within 1…"
                            + CommandLimits.GRANTS_MAX);
        }
        for (long userId : userIds) {
            if (userId != PUBLIC) {
                checkUser(userId);
            }
        }
    }

    public static void checkUser(long userId) {
        if (userId < 1 || userId > USER_ID_MAX) {
            throw new CommandFormatException("user id " + userId + " is impossible");
        }
    }
}
