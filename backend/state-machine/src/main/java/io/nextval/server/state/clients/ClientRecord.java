package io.nextval.server.state.clients;

import org.jspecify.annotations.Nullable;

import java.util.UUID;

/** One client session. Owned by {@link ClientTable}. */
public final class ClientRecord {
    final long registration;
    final UUID clientId;
    final UserShare share;
    public final AnswerWindow answers = new AnswerWindow();

    /** Log time of the client's last command. */
    long lastSeenMillis;

    /** The client has acknowledged all calls below this one. Never decreases. */
    public long answeredBelow = 1;

    /**
     * The highest call that was refused because too many answers were unacknowledged. A full table
     * cannot record that refusal, but a retry with the same request id must not get a different
     * answer. So every unknown call up to this one is refused from then on.
     */
    long refusedUpTo;

    /** Neighbours in order of {@code lastSeenMillis}. */
    @Nullable ClientRecord older;

    @Nullable ClientRecord newer;

    ClientRecord(long registration, UUID clientId, UserShare share, long lastSeenMillis) {
        this.registration = registration;
        this.clientId = clientId;
        this.share = share;
        this.lastSeenMillis = lastSeenMillis;
    }

    /** The user who opened the session; 0 if unauthenticated. */
    public long userId() {
        return share.userId;
    }
}
