package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PeerCall;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real learner is promoted at the moment at which its election timer wakes up. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PromotionTest {
    @TempDir Path directory;

    @Test
    void aLearnerBecomesAVoterWhileItsTimerWaitsForTheGroupsLock() throws Exception {
        LiveFollower learner = LiveFollower.learner(directory);
        assertThat(learner.append(1, 0, 0)).isEqualTo(AppendResult.SUCCESS);
        Object lock = learner.lock();
        CompletableFuture<AppendEntriesReplyProto> reply;

        // HotSpot gives a contended monitor to the thread that came last.
        synchronized (lock) {
            await("the timer").until(() -> waitingFor(lock) >= 1);
            reply =
                    learner.leader()
                            .asked(
                                    PeerCall.APPEND_ENTRIES,
                                    learner.promotion(),
                                    AppendEntriesReplyProto.parser(),
                                    LiveFollower.LIMIT_MILLIS);
            await("the request").until(() -> waitingFor(lock) >= 2);
        }

        assertThat(reply.get(10, TimeUnit.SECONDS).getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(learner.info().isListener()).isFalse();
        learner.close(); // not after a failure: a deadlocked server never closes
    }

    private static long waitingFor(Object monitor) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .map(ThreadInfo::getLockInfo)
                .filter(Objects::nonNull)
                .map(LockInfo::getIdentityHashCode)
                .filter(hash -> hash == System.identityHashCode(monitor))
                .count();
    }
}
