package io.nextval.server.consensus.raft;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.view.NotableSequences;
import io.nextval.server.state.view.OpenNumbers;
import io.nextval.server.state.view.SequenceList;

import java.util.concurrent.TimeUnit;

/**
 * Scans a group's sequences for the busiest and the most exhausted, and caches the result so that
 * scans use at most 1 % of a thread. Called by {@link GroupReplica}; thread-safe, but may block for
 * milliseconds.
 */
final class NotableSequenceScanner {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The pause after a scan is at least this multiple of the scan's duration. */
    private static final int PAUSE_FACTOR = 100;

    private final GroupReplica replica;
    private NotableSequences latest = NotableSequences.NONE;
    private long nextNanos = System.nanoTime();

    NotableSequenceScanner(GroupReplica replica) {
        this.replica = replica;
    }

    synchronized NotableSequences latest() {
        long started = System.nanoTime();
        if (started - nextNanos >= 0) {
            latest = search();
            long ended = System.nanoTime();
            nextNanos = ended + Math.max(FRESH_NANOS, (ended - started) * PAUSE_FACTOR);
        }
        return latest;
    }

    private NotableSequences search() {
        NotableSequences.Search search = new NotableSequences.Search();
        SequenceList sequences = replica.lastKnown(GroupState::sequenceList);
        FurthestCounters counters = new FurthestCounters(sequences);
        sequences.forEach(replica.logTimeMillis(), info -> search.offer(counters.positioned(info)));
        return search.found(OpenNumbers.of(sequences));
    }
}
