package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A real follower, n1, gets requests in orders that a network can produce. The test is n2. */
@Timeout(60)
@Tag("thorough")
class FollowerLogTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String THREE = "n1 n2 n3";
    private static final String FOUR = "n1 n2 n3 n4";

    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private final LiveFollower n1;

    FollowerLogTest(@TempDir Path directory) throws IOException {
        n1 = new LiveFollower(directory, disk, 1);
    }

    @AfterEach
    void stop() throws IOException {
        disk.complete(null);
        n1.close();
    }

    /** A vote needs the same monitor, so none can come between the term check and the append. */
    @Test
    void anEntryEntersTheLogUnderTheMonitorThatVotesNeed() throws IOException {
        disk.complete(null);
        RaftServer.Division division = n1.division();
        List<Boolean> locked = new CopyOnWriteArrayList<>();
        ((EntryCount) division.getStateMachine())
                .beforeAppend(() -> locked.add(Thread.holdsLock(division)));

        n1.append(1, 0, 1); // a new term, on another thread
        n1.append(1, 1, 1); // on the event loop

        assertThat(locked).containsExactly(true, true);
    }

    @Test
    void aRepeatedRequestDoesNotUndoALaterConfiguration() throws IOException {
        disk.complete(null);
        send(1, null, -1, voters(1, 0, THREE), data(1, 1));
        send(1, at(1, 1), -1, voters(1, 2, FOUR));

        assertThat(send(1, at(1, 0), -1, data(1, 1))).isEqualTo(AppendResult.SUCCESS);

        assertThat(voters()).isEqualTo(FOUR);
    }

    @Test
    void aConfigurationThatArrivesWithATruncationTakesEffect() throws IOException {
        disk.complete(null);
        send(1, null, -1, voters(1, 0, THREE), data(1, 1));

        send(2, at(1, 0), -1, voters(2, 1, THREE), voters(2, 2, FOUR));

        assertThat(voters()).isEqualTo(FOUR);
    }

    @Test
    void aTruncatedConfigurationNoLongerApplies() throws IOException {
        disk.complete(null);
        send(2, null, -1, voters(1, 0, THREE), voters(2, 1, "n2 n3"));
        assertThat(n1.info().isListener()).isTrue();

        send(3, at(1, 0), -1, data(1, 1));

        assertThat(voters()).isEqualTo(THREE);
        assertThat(n1.info().isFollower()).isTrue();
    }

    @Test
    void aRequestWithoutAPreviousEntryCommitsNothingBeyondItsOwn() throws IOException {
        disk.complete(null);
        send(1, null, -1, voters(1, 0, THREE), data(1, 1));

        send(2, null, 5);
        assertThat(n1.division().getRaftLog().getLastCommittedIndex()).isEqualTo(-1);

        send(2, null, 5, voters(1, 0, THREE));
        assertThat(n1.division().getRaftLog().getLastCommittedIndex()).isZero();
    }

    @Test
    void aVoterThatIsDemotedWithWritesQueuedKeepsAcknowledging() throws Exception {
        var demotion = n1.send(1, null, -1, List.of(voters(1, 0, THREE), voters(1, 1, "n2 n3")));
        await("the new role").atMost(LIMIT).until(n1.info()::isListener);
        var queued = n1.send(1, at(1, 1), -1, List.of(data(1, 2)));

        disk.complete(null);

        assertThat(List.of(demotion.get(), queued.get())).containsOnly(AppendResult.SUCCESS);
        assertThat(send(1, at(1, 2), 2, data(1, 3))).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void theSnapshotOfAFormerLeaderDoesNotRollTheConfigurationBack() throws Exception {
        disk.complete(null);
        send(2, null, -1, voters(1, 0, THREE), voters(2, 1, FOUR));

        assertThat(n1.sendSnapshot(4, voters(1, 0, THREE)).get())
                .isEqualTo(InstallSnapshotResult.NOT_LEADER);

        assertThat(voters()).isEqualTo(FOUR);
    }

    @Test
    void aConfigurationThatIsAheadOfTheSnapshotLastsUntilTheLogReachesIt() throws Exception {
        disk.complete(null);
        assertThat(n1.sendSnapshot(4, voters(1, 9, FOUR)).get())
                .isEqualTo(InstallSnapshotResult.SUCCESS);

        assertThat(send(1, at(1, 4), -1, data(1, 5))).isEqualTo(AppendResult.SUCCESS);

        assertThat(voters()).isEqualTo(FOUR);
    }

    @Test
    void aSnapshotOfEntriesThatTheLogHasIsNotInstalled() throws Exception {
        disk.complete(null);
        send(1, null, -1, voters(1, 0, THREE), data(1, 1), data(1, 2));

        assertThat(n1.sendSnapshot(1).get()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);

        assertThat(send(1, at(1, 2), -1, data(1, 3))).isEqualTo(AppendResult.SUCCESS);
    }

    /** Ratis would discard the queued start of a segment, and then fail to close that segment. */
    @Test
    void aSnapshotWaitsForTheQueuedWrites() throws Exception {
        var writing = n1.send(2, null, -1, List.of(data(1, 0)));
        await().atMost(LIMIT).until(() -> n1.division().getRaftLog().getNextIndex() == 1);
        var queued = n1.send(2, at(1, 0), -1, List.of(data(2, 1)));
        await().atMost(LIMIT).until(() -> n1.division().getRaftLog().getNextIndex() == 2);
        var snapshot = n1.sendSnapshot(at(2, 4), null, intact());

        assertThat(snapshot)
                .failsWithin(Duration.ofMillis(500))
                .withThrowableOfType(TimeoutException.class);
        disk.complete(null);

        assertThat(snapshot.get()).isEqualTo(InstallSnapshotResult.SUCCESS);
        assertThat(List.of(writing.get(), queued.get())).containsOnly(AppendResult.SUCCESS);
        assertThat(send(2, at(2, 4), -1, data(2, 5))).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void aSnapshotReplacesALogThatContradictsIt() throws Exception {
        disk.complete(null);
        send(2, null, 0, voters(1, 0, THREE), data(2, 1), data(2, 2), voters(2, 3, FOUR));

        assertThat(n1.sendSnapshot(at(3, 2), voters(1, 0, THREE), intact()).get())
                .isEqualTo(InstallSnapshotResult.SUCCESS);

        assertThat(n1.division().getRaftLog().getLastEntryTermIndex()).isNull();
        assertThat(voters()).isEqualTo(THREE);
        assertThat(send(3, at(3, 2), 2, data(3, 3))).isEqualTo(AppendResult.SUCCESS);
        assertThat(
                        n1.directory()
                                .resolve("current")
                                .toFile()
                                .list((in, name) -> name.startsWith("log_")))
                .containsExactly("log_inprogress_3");
    }

    /** Entry 1 may be committed, although this replica has not been told. */
    @Test
    void aFailedInstallationKeepsTheEntriesBeforeTheContradiction() throws Exception {
        disk.complete(null);
        send(2, null, 0, voters(1, 0, THREE), data(2, 1), data(2, 2), voters(2, 3, "n2 n3"));

        assertThatThrownBy(n1.sendSnapshot(at(3, 2), null, new byte[16])::join)
                .hasMessageContaining("MD5");

        assertThat(n1.division().getRaftLog().getLastEntryTermIndex()).isEqualTo(at(2, 1));
        assertThat(voters()).isEqualTo(THREE);
        assertThat(n1.info().isFollower()).isTrue();
    }

    private static byte[] intact() throws NoSuchAlgorithmException {
        return MessageDigest.getInstance("MD5").digest();
    }

    @Test
    void recordsALeaderThatContradictsACommittedEntry() throws IOException {
        disk.complete(null);
        send(1, null, -1, voters(1, 0, THREE), data(1, 1), data(1, 2));
        send(1, at(1, 2), 1);
        send(2, at(2, 2), 1);
        assertThat(testimony().contradictedIndex()).as("an uncommitted entry").isEqualTo(-1);

        assertThat(send(2, at(1, 0), 1, data(2, 1))).isEqualTo(AppendResult.INCONSISTENCY);

        assertThat(testimony().contradictedIndex()).isOne();
        assertThat(testimony().leaders())
                .containsExactly(new Witness.Leader(1, "n2"), new Witness.Leader(2, "n2"));
    }

    private Witness.Testimony testimony() throws IOException {
        return PeerRpcType.witness(n1.division().getRaftServer())
                .of(n1.division().getMemberId().getGroupId());
    }

    private AppendResult send(
            long term, @Nullable TermIndex previous, long commit, LogEntryProto... entries) {
        return n1.send(term, previous, commit, List.of(entries)).join();
    }

    private String voters() throws IOException {
        return String.join(
                " ",
                n1.division().getRaftConf().getCurrentPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .sorted()
                        .toList());
    }

    private static TermIndex at(long term, long index) {
        return TermIndex.valueOf(term, index);
    }

    private LogEntryProto data(long term, long index) {
        return n1.entries(term, index, 1).getEntries(0);
    }

    /** A configuration entry with these voters. The other nodes of n1 to n4 are learners. */
    private static LogEntryProto voters(long term, long index, String voters) {
        RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
        Stream.of(FOUR.split(" ", -1))
                .forEach(
                        id -> {
                            var peer =
                                    RaftPeer.newBuilder()
                                            .setId(id)
                                            .setAddress("127.0.0.1:1")
                                            .build()
                                            .getRaftPeerProto();
                            if (voters.contains(id)) {
                                configuration.addPeers(peer);
                            } else {
                                configuration.addListeners(peer);
                            }
                        });
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(configuration)
                .build();
    }
}
