package io.nextval.server.state.clients;

import org.jspecify.annotations.Nullable;

import java.util.UUID;

/** What a group remembers of one client. Belongs to {@link ClientTable}. */
public final class ClientRecord {
    final long registration;
    final UUID clientId;
    final UserShare share;
    public final AnswerWindow answers = new AnswerWindow();

    /** Log time of the client's last command. */
    long lastSeenMillis;

    /** All calls below are settled; only ever rises. */
    public long answeredBelow = 1;

    /**
     * The highest call that was refused because too many were unsettled. A refusal cannot be
     * recorded when the records are full, yet a second entry with the same ticket must not get
     * another answer; so every unknown call up to this one is refused from then on.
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

    /** Who registered it; 0 for nobody who logged in. */
    public long userId() {
        return share.userId;
    }
}
