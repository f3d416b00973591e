package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

/**
 * The specified options of CREATE USER and ALTER USER.
 *
 * @param superuser SUPERUSER or NOSUPERUSER; null if neither was specified
 * @param password the argument of PASSWORD; null if it was not specified
 */
public record UserOptions(@Nullable Boolean superuser, @Nullable Password password) {
    /** The options of a statement that specifies none. */
    public static final UserOptions NONE = new UserOptions(null, null);
}
