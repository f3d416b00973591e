package io.nextval.sql.statement;

/**
 * {@code CREATE USER [IF NOT EXISTS] name [[WITH] options]}, or CREATE ROLE, which is the same.
 *
 * @param name the new user's name
 * @param ifNotExists whether an existing user of that name is left alone without an error
 * @param options the specified options
 */
public record CreateUser(String name, boolean ifNotExists, UserOptions options)
        implements Statement {
    /** An existing user of that name is an error. */
    public CreateUser(String name, UserOptions options) {
        this(name, false, options);
    }
}
