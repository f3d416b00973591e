package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The requests that a {@link PipelinedAppender} has in flight, the oldest first. Guarded by the
 * appender's monitor.
 */
final class PendingRequests {
    /**
     * @param firstIndex -1 if the request has no entries
     * @param commitIndex the commit index that it delivers without entries; otherwise -1
     */
    record Request(long callId, long firstIndex, long commitIndex, Timestamp sent) {}

    private final Deque<Request> requests = new ArrayDeque<>();
    private int withEntries;

    void add(long callId, AppendEntriesRequestProto request) {
        long first = request.getEntriesCount() == 0 ? -1 : request.getEntries(0).getIndex();
        if (first >= 0) {
            withEntries++;
        }
        long commitIndex = withEntries == 0 ? request.getLeaderCommit() : -1;
        requests.add(new Request(callId, first, commitIndex, Timestamp.currentTime()));
    }

    /** Removes a request; null if it was already abandoned. */
    @Nullable Request remove(long callId) {
        for (Iterator<Request> i = requests.iterator(); i.hasNext(); ) {
            Request request = i.next();
            if (request.callId == callId) {
                i.remove();
                if (request.firstIndex >= 0) {
                    withEntries--;
                }
                return request;
            }
        }
        return null;
    }

    /** Abandons all requests. */
    void clear() {
        requests.clear();
        withEntries = 0;
    }

    boolean contains(long callId) {
        return requests.stream().anyMatch(request -> request.callId == callId);
    }

    /** The number of requests that have entries. */
    int withEntries() {
        return withEntries;
    }

    /** The index of the first entry in flight; -1 if there is none. */
    long firstIndex() {
        for (Request request : requests) {
            if (request.firstIndex >= 0) {
                return request.firstIndex;
            }
        }
        return -1;
    }

    boolean hasOlderThan(long millis) {
        return !requests.isEmpty() && requests.element().sent.elapsedTimeMs() > millis;
    }

    /**
     * Whether a request without entries would give the follower this commit index any sooner. It
     * would not if such a request is in flight. Nor would it while entries are in flight: it then
     * names no previous entry, so the follower commits nothing for it.
     */
    boolean needsRequestFor(long commitIndex) {
        Request latest = requests.peekLast();
        return withEntries == 0 && (latest == null || latest.commitIndex < commitIndex);
    }
}
