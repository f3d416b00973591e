package io.nextval.sql.statement;

import io.nextval.sql.model.Identifier;

/**
 * A reference to a user in a statement.
 *
 * @param kind whether it is a name, or which keyword
 * @param name the name; empty for a keyword
 */
public record UserReference(Kind kind, String name) {
    /** All users, including those created later. */
    public static final UserReference PUBLIC = new UserReference(Kind.PUBLIC, "");

    /** The user of the statement's session. */
    public static final UserReference CURRENT_USER = new UserReference(Kind.CURRENT_USER, "");

    /** The ways to refer to a user. */
    public enum Kind {
        /** A user, by its name. */
        NAMED,
        /** The keyword PUBLIC: all users. */
        PUBLIC,
        /** CURRENT_USER, CURRENT_ROLE or SESSION_USER, which are the same here. */
        CURRENT_USER
    }

    /** The user with this name. */
    public static UserReference of(String name) {
        return new UserReference(Kind.NAMED, name);
    }

    /** Returns the reference as it is written in SQL. */
    public String toSql() {
        return kind == Kind.NAMED ? Identifier.quoteIfNeeded(name) : kind.name();
    }
}
