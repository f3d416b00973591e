package io.nextval.server.consensus.raft;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.NotableSequences;

import java.util.concurrent.TimeUnit;

/**
 * Looks through a group's sequences for those that stand out, seldom enough to cost next to
 * nothing. Any thread that may work for some milliseconds.
 */
final class NotableSequenceScanner {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** With a million sequences a search takes a while, and is then as much rarer. */
    private static final int SHARE_OF_TIME = 100;

    private final GroupReplica replica;
    private NotableSequences latest = NotableSequences.NONE;
    private long nextNanos = System.nanoTime();

    NotableSequenceScanner(GroupReplica replica) {
        this.replica = replica;
    }

    synchronized NotableSequences look() {
        long started = System.nanoTime();
        if (started - nextNanos >= 0) {
            latest = search();
            long ended = System.nanoTime();
            nextNanos = ended + Math.max(FRESH_NANOS, (ended - started) * SHARE_OF_TIME);
        }
        return latest;
    }

    private NotableSequences search() {
        NotableSequences.Search search = new NotableSequences.Search();
        replica.lastKnown(GroupState::sequenceList).forEach(replica.logTimeMillis(), search::offer);
        return search.found();
    }
}
