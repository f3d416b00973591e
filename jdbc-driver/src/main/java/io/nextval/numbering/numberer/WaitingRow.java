package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** What the {@link Backlog} knows about one row without a number. Guarded by the backlog. */
final class WaitingRow {
    /** When this JVM first heard of the row. */
    final long sinceNanos;

    /** The waiting callers get their answer from it. */
    CompletableFuture<Document> outcome = new CompletableFuture<>();

    /** Whether the application has reported its commit. */
    boolean wasCommitted;

    /** Whether a search has returned it. */
    boolean wasListed;

    /** In how many turns another transaction has locked it. */
    int lockedTurns;

    /** The key that it had when it was last seen as final; null if none. */
    @Nullable UUID key;

    /** The position of its last offer among all offers; null if it had none. */
    @Nullable Long lastOffer;

    /** Its position among the rows that were seen as final; null if it is not one of them. */
    @Nullable Long firstSighting;

    WaitingRow(long sinceNanos) {
        this.sinceNanos = sinceNanos;
    }

    /** Whether the read may be older than a commit or a caller's question. */
    boolean wasOfferedSince(ReadStart start) {
        return lastOffer != null && lastOffer > start.offers();
    }

    boolean wasSeenFinalBefore(ReadStart start) {
        return firstSighting != null && firstSighting <= start.sightings();
    }

    boolean wasFirstSeenFinalSince(ReadStart start) {
        return firstSighting != null && firstSighting > start.sightings();
    }

    /** Gives the callers an error. Later callers wait anew. */
    void failWaiters(SQLException reason) {
        outcome.completeExceptionally(reason);
        outcome = new CompletableFuture<>();
    }
}
