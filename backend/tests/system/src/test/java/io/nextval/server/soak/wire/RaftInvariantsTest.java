package io.nextval.server.soak.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.function.Consumer;

/**
 * Each check fails on messages that break it. Of the voters a, b and c, the first leads term 1, has
 * committed entry 0, and has sent entry 1.
 */
@Timeout(30)
class RaftInvariantsTest {
    private final RaftInvariants checker = new RaftInvariants();
    private final AppendEntriesRequestProto second =
            append("a", 1, at(1, 0), 0, entry(1, 1, false));

    @BeforeEach
    void begin() {
        AppendEntriesRequestProto first = append("a", 1, null, -1, entry(1, 0, true));
        checker.append(first);
        acknowledge("b", first);
        checker.append(second);
    }

    @Test
    void acceptsANewLeaderThatReplacesAnUncommittedEntry() {
        vote("c", "b", 2, at(1, 0));
        AppendEntriesRequestProto replacing = append("b", 2, at(1, 0), 0, entry(2, 1, true));
        checker.append(replacing);
        assertThat(checker.announce(replacing)).containsExactly(MessageKind.FIRST_ENTRY_OF_TERM);
        acknowledge("c", replacing);
        checker.append(append("b", 2, at(2, 1), 1));

        assertThat(checker.violations()).isEmpty();
        assertThat(checker.checkedCommits()).isEqualTo(2);
    }

    @Test
    void findsAnUncommittedEntryThatOutlivesItsReplacement() {
        acceptsANewLeaderThatReplacesAnUncommittedEntry();
        checker.append(second); // the first leader has not heard of the second
        assertThat(checker.violations()).isEmpty();

        checker.holds("a", List.of(at(1, 0), at(1, 1)));
        checker.append(append("a", 3, at(1, 1), -1));

        assertThat(checker.violations())
                .containsExactly(
                        "a keeps (t:1, i:1) in place of the committed (t:2, i:1)",
                        "a sent (t:1, i:1) in term 3, in place of the committed (t:2, i:1)");
    }

    @Test
    void findsTwoLeadersInATerm() {
        checker.append(append("b", 1, null, -1));

        assertThat(checker.violations()).containsExactly("term 1 has two leaders: a and b");
    }

    @Test
    void findsTwoVotesInATerm() {
        vote("c", "a", 2, at(1, 1));
        vote("c", "b", 2, at(1, 1));

        assertThat(checker.violations()).containsExactly("c voted for a and b in term 2");
    }

    @Test
    void findsTwoEntriesAtOnePosition() {
        checker.append(append("a", 1, at(1, 0), 0, entry(1, 1, true)));

        assertThat(checker.violations())
                .singleElement()
                .asString()
                .contains("two different entries");
    }

    @Test
    void findsACommitWhoseOnlyAcknowledgementsAreTheLeadersAndALearners() {
        acknowledge("a", second);
        acknowledge("learner", second);
        checker.append(append("a", 1, at(1, 1), 1));

        assertThat(checker.violations()).singleElement().asString().contains("without a quorum");
    }

    @Test
    void findsALeaderWithoutACommittedEntryAndItsReplacement() {
        acknowledge("b", second);
        checker.append(append("a", 1, at(1, 1), 1));
        AppendEntriesRequestProto replacing = append("c", 2, at(1, 0), 0, entry(2, 1, true));
        checker.append(replacing);
        assertThat(checker.violations()).first().asString().contains("c leads term 2 without");

        acknowledge("b", replacing);
        checker.append(append("c", 2, at(2, 1), 1));
        assertThat(checker.violations()).anyMatch(text -> text.endsWith("are committed"));
    }

    @Test
    void findsAVoteForALogWithoutAnAcknowledgedEntry() {
        vote("b", "c", 2, at(1, 0));
        acknowledge("b", second);

        assertThat(checker.violations()).singleElement().asString().contains("b acknowledged");
    }

    @Test
    void findsAConfirmationAfterAVoteOrAVoteRequest() {
        vote("c", "b", 2, at(1, 1));
        checker.campaign(
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(by("b"))
                        .setCandidateTerm(2)
                        .setCandidateLastEntry(at(1, 1).toProto())
                        .build());
        termCheck("b").accept(termReply("b", 1, true));
        termCheck("c").accept(termReply("c", 1, true));

        assertThat(checker.violations())
                .containsExactly(
                        "b confirmed term 1 after it had voted in term 2",
                        "c confirmed term 1 after it had voted in term 2");
    }

    @Test
    void acceptsAConfirmationThatAVoteOvertakesARefusalAndTheNewTerm() {
        Consumer<RequestVoteReplyProto> earlier = termCheck("c");
        vote("c", "b", 2, at(1, 1));
        earlier.accept(termReply("c", 1, true));
        termCheck("c").accept(termReply("c", 0, false));
        termCheck("c").accept(termReply("c", 2, true));

        assertThat(checker.violations()).isEmpty();
        assertThat(checker.checkedConfirmations()).isEqualTo(2);
    }

    private Consumer<RequestVoteReplyProto> termCheck(String voter) {
        return checker.termCheck(by("a").setReplyId(ByteString.copyFromUtf8(voter)).build());
    }

    private static RequestVoteReplyProto termReply(String voter, long term, boolean confirms) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(from(voter).setSuccess(confirms))
                .setTerm(term)
                .build();
    }

    private void acknowledge(String node, AppendEntriesRequestProto request) {
        checker.appended(
                request, AppendEntriesReplyProto.newBuilder().setServerReply(from(node)).build());
    }

    private void vote(String voter, String candidate, long term, TermIndex last) {
        checker.granted(
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(by(candidate))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(last.toProto())
                        .build(),
                RequestVoteReplyProto.newBuilder().setServerReply(from(voter)).build());
    }

    private static AppendEntriesRequestProto append(
            String leader,
            long term,
            @Nullable TermIndex previous,
            long commit,
            LogEntryProto... entries) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(by(leader))
                        .setLeaderTerm(term)
                        .setLeaderCommit(commit)
                        .addAllEntries(List.of(entries));
        return (previous == null ? request : request.setPreviousLog(previous.toProto())).build();
    }

    private static LogEntryProto entry(long term, long index, boolean configuration) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        if (configuration) {
            RaftConfigurationProto.Builder voters = entry.getConfigurationEntryBuilder();
            List.of("a", "b", "c")
                    .forEach(
                            id ->
                                    voters.addPeers(
                                            RaftPeerProto.newBuilder()
                                                    .setId(ByteString.copyFromUtf8(id))));
        }
        return entry.build();
    }

    private static TermIndex at(long term, long index) {
        return TermIndex.valueOf(term, index);
    }

    private static RaftRpcRequestProto.Builder by(String node) {
        return RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8(node));
    }

    private static RaftRpcReplyProto.Builder from(String node) {
        return RaftRpcReplyProto.newBuilder().setReplyId(ByteString.copyFromUtf8(node));
    }
}
