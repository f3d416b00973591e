package io.nextval.server.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * A real candidate hears of a later term while its election thread is stuck just before a section
 * in which it may write the term and vote. Its voter n3 never answers.
 */
@Timeout(60)
class CandidaciesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir Path directory;

    private interface Message {
        boolean accepted(LiveFollower candidate) throws Exception;
    }

    @Test
    void aVoteWaitsUntilTheElectionThreadHasEnded() throws Exception {
        assertWaits(candidate -> candidate.grants("n2", 7, 5, false), "votedFor=n2");
    }

    @Test
    void aLaterLeaderWaitsUntilTheElectionThreadHasEnded() throws Exception {
        assertWaits(candidate -> candidate.append(7, 1, 1) == AppendResult.SUCCESS, "term=7");
    }

    /** During a leadership transfer, the old leader's heartbeat races with the new election. */
    @Test
    void aMessageThatBecomesOutdatedWhileItWaitsEndsNoElection() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                LiveFollower n1 =
                        new LiveFollower(
                                directory,
                                CompletableFuture.completedFuture(null),
                                silent.getLocalPort())) {
            n1.append(1, 0, 1);
            Object monitor = n1.lock();
            DivisionInfo info = n1.info();
            RaftServer.Division member = n1.division();
            FutureTask<Boolean> stillCandidate =
                    new FutureTask<>(
                            () -> new Candidacies().asFollower(member, 1, info::isCandidate));

            synchronized (monitor) {
                Thread message = new Thread(stillCandidate);
                message.start();
                await().atMost(LIMIT).until(() -> message.getState() == Thread.State.BLOCKED);
                RatisInternals.becomeCandidate(member, 1);
            }

            assertThat(stillCandidate.get()).isTrue();
        }
    }

    private void assertWaits(Message message, String stored) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                LiveFollower n1 =
                        new LiveFollower(
                                directory,
                                CompletableFuture.completedFuture(null),
                                silent.getLocalPort())) {
            n1.append(1, 0, 1);
            synchronized (n1.lock()) {
                RatisInternals.becomeCandidate(n1.division(), 1);
            }
            Object running = field(field(n1.division(), "role"), "leaderElection");
            Object election = Objects.requireNonNull(((AtomicReference<?>) running).get());
            Object electionLock = field(election, "server");
            Thread electionThread = (Thread) field(election, "daemon");
            FutureTask<Boolean> accepted = new FutureTask<>(() -> message.accepted(n1));

            synchronized (electionLock) {
                // A thread that is stopped before its first round ends without taking the lock.
                await("the first round").atMost(LIMIT).until(() -> asksForVotes(electionThread));
                new Thread(accepted).start();
                await("the election thread").atMost(LIMIT).until(() -> isAwaited(electionLock));
                await("no change")
                        .during(Duration.ofMillis(300))
                        .until(() -> n1.info().isCandidate() && n1.info().getCurrentTerm() == 2);
            }

            assertThat(accepted.get()).isTrue();
            assertThat(n1.directory().resolve("current/raft-meta"))
                    .content()
                    .contains("term=7", stored);
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    private static boolean asksForVotes(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("askForVotes"));
    }

    private static boolean isAwaited(Object monitor) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .map(ThreadInfo::getLockInfo)
                .filter(Objects::nonNull)
                .anyMatch(lock -> lock.getIdentityHashCode() == System.identityHashCode(monitor));
    }
}
