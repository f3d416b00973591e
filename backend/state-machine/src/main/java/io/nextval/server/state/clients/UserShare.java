package io.nextval.server.state.clients;

/**
 * What the clients of one user take of a group's room. Belongs to {@link ClientTable}.
 *
 * <p>A user may have no more of something than is left of it, so at most half; the next one who
 * takes all he can get half of the rest. There is room for whoever comes then, and no limit that a
 * user with many programs would meet in good times.
 */
final class UserShare {
    /**
     * The user id of all who did not log in. They may do everything, and so have no limit of their
     * own.
     */
    static final long NOBODY = 0;

    final long userId;
    int clients;

    /** What the recorded answers of the user's clients take, see {@link AnswerBytes}. */
    long answerBytes;

    UserShare(long userId) {
        this.userId = userId;
    }

    /** Whether a user who has so much may have more, if so much is left. */
    boolean mayGrow(long taken, long left) {
        return left > (userId == NOBODY ? 0 : taken);
    }
}
