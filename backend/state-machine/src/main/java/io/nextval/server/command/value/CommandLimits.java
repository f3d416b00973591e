package io.nextval.server.command.value;

/** The limits of one log entry. All of them are part of the log format. */
public final class CommandLimits {
    /** Commands in one batch. */
    public static final int BATCH_COMMANDS_MAX = 65_536;

    /** UTF-8 bytes of a schema's, a sequence's or a user's name. */
    public static final int NAME_BYTES_MAX = 255;

    /** UTF-8 bytes of a sequence's comment. */
    public static final int COMMENT_BYTES_MAX = 1024;

    /** UTF-8 bytes of the reason why a number is void. */
    public static final int REASON_BYTES_MAX = 1024;

    /** Numbers that one command settles or voids. */
    public static final int ENDED_NUMBERS_MAX = 1000;

    /** UTF-8 bytes of the keys, codes and series in such a command. */
    public static final int DOCUMENTS_BYTES_MAX = 65_536;

    /** UTF-8 bytes of a key. */
    public static final int KEY_BYTES_MAX = 1024;

    /** Keys that one command adds. */
    public static final int ADDED_KEYS_MAX = 600;

    /** Names in one task. */
    public static final int TASK_NAMES_MAX = 1000;

    /** UTF-8 bytes of all names in one task. */
    public static final int TASK_BYTES_MAX = 16_384;

    /** UTF-8 bytes of a node's id and of each of its addresses. */
    public static final int NODE_TEXT_BYTES_MAX = 255;

    /** Runs in one assignment of slots. */
    public static final int SLOT_RUNS_MAX = 4096;

    /** Users named in one GRANT or REVOKE, and users with grants on one object. */
    public static final int GRANTS_MAX = 1000;

    /** UTF-8 bytes of a password verifier. */
    public static final int VERIFIER_BYTES_MAX = 512;

    /** The longest lease on a block of values. */
    public static final long BLOCK_VALIDITY_MILLIS_MAX = 60_000;

    /** The longest time for which an answer is held: the longest lease plus its margin. */
    public static final long HELD_MILLIS_MAX =
            BLOCK_VALIDITY_MILLIS_MAX + BLOCK_VALIDITY_MILLIS_MAX / 100 + 50;

    /** The latest wall-clock time: the end of the year 9999. */
    public static final long WALL_MILLIS_MAX = 253_402_300_799_999L;

    private CommandLimits() {}

    /** Whether this is a wall-clock time, or 0 for an unknown one. */
    public static boolean isWallTime(long millis) {
        return millis >= 0 && millis <= WALL_MILLIS_MAX;
    }
}
