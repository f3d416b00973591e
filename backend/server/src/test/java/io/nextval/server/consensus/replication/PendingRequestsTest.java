package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the requests in flight make a request for the commit index needless. */
@Timeout(10)
final class PendingRequestsTest {
    private static final AppendEntriesRequestProto COMMIT_5 =
            AppendEntriesRequestProto.newBuilder().setLeaderCommit(5).build();

    private final PendingRequests pending = new PendingRequests();

    @Test
    void aCommitIndexIsSentAgainAfterAReplyOrAFailure() {
        pending.add(1, COMMIT_5);
        assertThat(pending.needsRequestFor(5)).isFalse();
        assertThat(pending.needsRequestFor(6)).isTrue();

        pending.remove(1);
        assertThat(pending.needsRequestFor(5)).isTrue();

        pending.add(2, COMMIT_5);
        pending.clear();
        assertThat(pending.needsRequestFor(5)).isTrue();
    }

    @Test
    void aHeartbeatThatFollowedUnacknowledgedEntriesDeliversNoCommitIndex() {
        pending.add(
                1, COMMIT_5.toBuilder().addEntries(LogEntryProto.newBuilder().setIndex(6)).build());
        pending.add(2, COMMIT_5);
        assertThat(pending.needsRequestFor(6)).isFalse();

        pending.remove(1);
        assertThat(pending.needsRequestFor(5)).isTrue();
    }
}
