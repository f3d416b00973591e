package io.nextval.sql.statement;

/**
 * {@code ALTER USER name [[WITH] options]}, or ALTER ROLE, which is the same.
 *
 * @param user the user to change
 * @param options the options to change; all others stay
 */
public record AlterUser(UserReference user, UserOptions options) implements Statement {}
