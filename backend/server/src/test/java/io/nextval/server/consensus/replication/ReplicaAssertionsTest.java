package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.replication.ReplicaAssertions.Position;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Each violated invariant stops the node, and nothing else does. */
@Timeout(60)
final class ReplicaAssertionsTest {
    private final RaftGroupId group = RaftGroupId.randomId();
    private final List<StartupException> stops = new CopyOnWriteArrayList<>();
    private final ReplicaAssertions assertions = new ReplicaAssertions(stops::add);

    @ParameterizedTest
    @CsvSource({
        "1, 5, 5, 9, term went back",
        "2, 4, 5, 9, commit index went back",
        "2, 7, 5, 6, before the commit index",
        "2, 5, 4, 9, match index went back",
        "2, 5, 10, 9, is beyond its last entry"
    })
    void stopsAtAPositionThatCannotFollow(
            long term, long commit, long match, long last, String why) {
        assertions.check(group, new Position(1, 3, Map.of("earlier", 9L), 12));
        assertions.check(group, new Position(2, 5, Map.of("n2", 5L), 9));
        assertThat(stops).isEmpty();

        assertStops(
                () ->
                        assertions.check(
                                group, new Position(term, commit, Map.of("n2", match), last)),
                why);
    }

    @Test
    void stopsBeforeASecondVoteInATerm() {
        assertions.voting(vote("n1", 4));
        assertions.voting(vote("n1", 4));
        assertions.voting(vote("n2", 5));
        assertions.voting(vote("n1", 4)); // a request that was held up
        assertions.voting(vote("n3", 5).toBuilder().setPreVote(true).build());
        assertThat(stops).isEmpty();

        assertStops(() -> assertions.voting(vote("n3", 5)), "both n2 and n3 in term 5");
    }

    private RequestVoteRequestProto vote(String candidate, long term) {
        RequestVoteRequestProto.Builder vote =
                RequestVoteRequestProto.newBuilder().setCandidateTerm(term);
        vote.getServerRequestBuilder()
                .setRequestorId(ByteString.copyFromUtf8(candidate))
                .getRaftGroupIdBuilder()
                .setId(group.toByteString());
        return vote.build();
    }

    private void assertStops(Runnable step, String why) {
        assertThatThrownBy(step::run).hasMessageContaining(why);
        assertThat(stops)
                .singleElement()
                .extracting(StartupException::exitCode)
                .isEqualTo(StartupException.EXIT_DATA);
    }
}
