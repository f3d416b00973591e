package io.nextval.server.state.clients;

/**
 * The part of a group's capacity that the client sessions of one user occupy. Owned by {@link
 * ClientTable}.
 *
 * <p>A user may take more of a resource only while it holds less than remains free. So one user
 * gets at most half, and a second user at most half of the rest. This leaves capacity for later
 * users, without a fixed limit that a user with many clients would reach in normal operation.
 */
final class UserShare {
    /**
     * The user id of all unauthenticated clients. They have every privilege, so only the group's
     * limits apply to them.
     */
    static final long NOBODY = 0;

    final long userId;
    int clients;

    /** The memory of the recorded answers of the user's clients, see {@link AnswerBytes}. */
    long answerBytes;

    UserShare(long userId) {
        this.userId = userId;
    }

    /** Whether a user who holds {@code taken} may take more while {@code left} is free. */
    boolean mayGrow(long taken, long left) {
        return left > (userId == NOBODY ? 0 : taken);
    }
}
