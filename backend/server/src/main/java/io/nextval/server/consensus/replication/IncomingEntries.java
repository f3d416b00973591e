package io.nextval.server.consensus.replication;

import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.disk.DurableVotes;
import io.nextval.server.consensus.election.Candidacies;
import io.nextval.server.consensus.election.LeaderExitDetector;
import io.nextval.server.consensus.election.LeaderSilenceDetector;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Passes the AppendEntries requests of leaders to this node's groups, and acknowledges entries once
 * they are fsynced. Confined to the event loop of the Raft port, except for the methods marked as
 * thread-safe.
 *
 * <p><b>Why an acknowledgement waits for earlier requests.</b> A leader that gets no reply resends
 * its entries. Ratis' follower finds them in memory and acknowledges them at once, although their
 * first write may still be waiting for a stalled disk. The leader would then count a copy that a
 * power loss can destroy. So an acknowledgement waits until all earlier entries of the group, from
 * any connection, are on disk. The log's flush index alone does not prove that: it still covers the
 * entries that a new leader replaces, until they are truncated. The reply to a heartbeat
 * acknowledges no entries, so it does not wait.
 *
 * <p><b>Failures.</b> If an entry cannot be written, Ratis writes nothing more to that log. It
 * first notifies the state machine, which stops the node, and no acknowledgement follows ({@link
 * #logFailed}). Any other failure, such as a full disk while a new term is stored, fails only its
 * request, and the leader resends the entries. If all requests keep failing, the node stops ({@link
 * FailingAppends}). While the disk is stalled, every request is refused, so that no backlog builds
 * up and the leader treats this node as down.
 *
 * <p><b>Threads.</b> A follower normally appends its leader's entries on the event loop, without a
 * thread switch. A request that may block goes to another thread, and later requests for the same
 * group follow it in order. A request may block in three cases:
 *
 * <ul>
 *   <li>A vote or a snapshot may hold the replica's monitor during an fsync.
 *   <li>A new term must be made durable first. A candidate must also wait for its election to end,
 *       which may need replies that arrive on this event loop.
 *   <li>While a follower catches up, Ratis' write queue of 4,096 entries fills up, and blocks the
 *       thread that adds more.
 * </ul>
 */
public final class IncomingEntries {
    private static final CompletableFuture<AppendEntriesReplyProto> NOTHING =
            CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());

    /** If more entries than this would be waiting for the disk, a request leaves the event loop. */
    private static final int UNWRITTEN_MAX = 1_024;

    /** A leader retries as soon as a request has failed, so a refusal is held back this long. */
    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    private final RaftServer server;
    private final Executor waiting;
    private final LeaderSilenceDetector leaders;
    private final DiskWatch disk;
    private final Candidacies candidacies;
    private final Witness witness;
    private final Map<RaftGroupId, Intake> intakes = new HashMap<>();

    /**
     * The groups that accept entries. Ratis also refuses entries while it starts or closes a group,
     * but logs an error for each request.
     */
    private final Set<RaftGroupId> ready = ConcurrentHashMap.newKeySet();

    /** The groups whose log cannot be written until the node restarts. */
    private final Set<RaftGroupId> broken = ConcurrentHashMap.newKeySet();

    /**
     * @param waiting runs requests that may block, for example until an election ends; must have a
     *     free thread for each group
     * @param leaders is notified of each request
     */
    public IncomingEntries(
            RaftServer server,
            Executor waiting,
            LeaderSilenceDetector leaders,
            DiskWatch disk,
            Candidacies candidacies,
            Witness witness) {
        this.server = server;
        this.waiting = waiting;
        this.leaders = leaders;
        this.disk = disk;
        this.candidacies = candidacies;
        this.witness = witness;
    }

    /** Whether a group accepts entries. Thread-safe. */
    boolean ready(RaftGroupId group) {
        return ready.contains(group);
    }

    /** The groups that accept entries. Thread-safe. */
    Set<RaftGroupId> readyGroups() {
        return ready;
    }

    /** Makes a group accept entries from now on. Thread-safe. */
    void begin(RaftGroupId group) {
        ready.add(group);
    }

    /** Makes all groups refuse entries from now on. Thread-safe. */
    void end() {
        ready.clear();
    }

    /** Records that an entry could not be written. Called before its request fails; thread-safe. */
    void logFailed(RaftGroupId group) {
        broken.add(group);
    }

    /** Handles a request with entries, or a heartbeat. */
    CompletableFuture<AppendEntriesReplyProto> take(AppendEntriesRequestProto request) {
        try {
            RaftGroupId group =
                    RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
            RaftServer.Division member = server.getDivision(group);
            leaders.heard(group);
            witness.leads(
                    group,
                    request.getLeaderTerm(),
                    RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
            if (disk.stalled()) {
                return refuseSlowly(DiskWatch.refusal());
            }
            return intakes.computeIfAbsent(group, id -> new Intake()).take(member, request);
        } catch (IOException | RuntimeException e) {
            return refuseSlowly(e); // as for a group that this node has not created yet
        }
    }

    private static <T> CompletableFuture<T> refuseSlowly(Throwable reason) {
        CompletableFuture<T> refusal = new CompletableFuture<>();
        AFTER_A_PAUSE.execute(() -> refusal.completeExceptionally(reason));
        return refusal;
    }

    /**
     * Records that another thread is about to handle a call that may hold the replica's monitor
     * during an fsync.
     *
     * @return an action to run when the call has ended; it is thread-safe
     */
    Runnable expectLock(RaftRpcRequestProto call) {
        Intake intake =
                LeaderExitDetector.hasIds(call)
                        ? intakes.get(RaftGroupId.valueOf(call.getRaftGroupId().getId()))
                        : null;
        if (intake == null) {
            return () -> {}; // a group's first request never runs on the event loop
        }
        intake.lockHolders.incrementAndGet();
        return intake.lockHolders::decrementAndGet;
    }

    /** The state of one group's incoming requests. */
    private final class Intake {
        /** Completes when the latest request has been passed to Ratis. */
        private CompletableFuture<?> handedOver = NOTHING;

        /**
         * Completes when all entries received so far are on disk, or their requests have failed.
         */
        private CompletableFuture<?> written = NOTHING;

        /** The number of entries that are waiting for the disk. */
        private final AtomicInteger unwritten = new AtomicInteger();

        /** The number of calls on other threads that may hold the replica's monitor. */
        private final AtomicInteger lockHolders = new AtomicInteger();

        /** The latest term that is known to survive a power loss. */
        private volatile long durableTerm = -1;

        private final FailingAppends failures = new FailingAppends();

        @SuppressWarnings("FutureReturnValueIgnored") // the nested ones are composed here
        CompletableFuture<AppendEntriesReplyProto> take(
                RaftServer.Division member, AppendEntriesRequestProto request) {
            int entries = request.getEntriesCount();
            boolean cannotBlock =
                    handedOver.isDone()
                            && lockHolders.get() == 0
                            && durableTerm == request.getLeaderTerm()
                            && follows(member, request)
                            && (entries == 0 || unwritten.get() + entries <= UNWRITTEN_MAX);
            CompletableFuture<AppendEntriesReplyProto> atOnce =
                    cannotBlock ? handOverIfFollowing(member, request) : null;
            CompletableFuture<CompletableFuture<AppendEntriesReplyProto>> handing =
                    atOnce != null
                            ? CompletableFuture.completedFuture(atOnce)
                            : handedOver.handleAsync(
                                    (done, refused) -> handOverDurably(member, request), waiting);
            handedOver = handing;
            CompletableFuture<AppendEntriesReplyProto> answer =
                    handing.thenCompose(a -> a)
                            .thenApply(reply -> witness.inspect(member, request, reply));
            if (entries == 0) {
                return answer.thenApply(reply -> onDisk(member, reply));
            }
            unwritten.addAndGet(entries);
            CompletableFuture<?> ended =
                    answer.handle((reply, failure) -> unwritten.addAndGet(-entries));
            CompletableFuture<Void> all = CompletableFuture.allOf(written, ended);
            written = all;
            return answer.thenCompose(
                            reply ->
                                    reply.getResult() == AppendResult.SUCCESS
                                            ? all.thenApply(
                                                    done -> succeeded(checked(member, reply)))
                                            : answer)
                    .exceptionallyCompose(failure -> failed(member, request, failure));
        }

        /** Passes a request of any term to Ratis. Blocks. */
        private CompletableFuture<AppendEntriesReplyProto> handOverDurably(
                RaftServer.Division member, AppendEntriesRequestProto request) {
            try {
                return candidacies.asFollower(
                        member,
                        request.getLeaderTerm(),
                        () -> handOverAndForceTerm(member, request));
            } catch (IOException | RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** Like {@link #handOver}, and makes the leader's term durable before any answer. */
        private CompletableFuture<AppendEntriesReplyProto> handOverAndForceTerm(
                RaftServer.Division member, AppendEntriesRequestProto request) {
            CompletableFuture<AppendEntriesReplyProto> answer = handOver(member, request);
            long term = request.getLeaderTerm();
            if (term > durableTerm
                    && term <= member.getInfo().getCurrentTerm()
                    && !answer.isCompletedExceptionally()) {
                try {
                    DurableVotes.forceTerm(member, term, disk);
                } catch (IOException e) {
                    // The entries are queued for the log, and later answers must wait for them.
                    return answer.thenCompose(reply -> CompletableFuture.failedFuture(e));
                }
                durableTerm = term;
            }
            return answer;
        }

        private AppendEntriesReplyProto succeeded(AppendEntriesReplyProto reply) {
            failures.succeeded();
            return reply;
        }

        private CompletableFuture<AppendEntriesReplyProto> failed(
                RaftServer.Division member, AppendEntriesRequestProto request, Throwable failure) {
            RaftGroupId group = member.getMemberId().getGroupId();
            RaftPeerId leader = member.getInfo().getLeaderId();
            if (!ready.contains(group)
                    || leader == null
                    || !leader.toByteString().equals(request.getServerRequest().getRequestorId())
                    || !follows(member, request)) {
                return CompletableFuture.failedFuture(failure);
            }
            if (failures.failed(System.nanoTime())) {
                disk.fail(
                        new StartupException(
                                StartupException.EXIT_FAILURE,
                                "the log of "
                                        + group
                                        + " has rejected all entries for "
                                        + FailingAppends.SECONDS_MAX
                                        + " seconds ("
                                        + JavaUtils.unwrapCompletionException(failure).getMessage()
                                        + "); restart this node, and replace it if the error"
                                        + " recurs",
                                failure));
            }
            return refuseSlowly(failure);
        }
    }

    private static boolean follows(RaftServer.Division member, AppendEntriesRequestProto request) {
        return (member.getInfo().isFollower() || member.getInfo().isListener())
                && member.getInfo().getCurrentTerm() == request.getLeaderTerm();
    }

    /** Null if the replica's term or role has just changed. */
    private @Nullable CompletableFuture<AppendEntriesReplyProto> handOverIfFollowing(
            RaftServer.Division member, AppendEntriesRequestProto request) {
        synchronized (member) {
            return follows(member, request) ? handOver(member, request) : null;
        }
    }

    /** Returns after the entries are queued for the log. The caller holds the replica's monitor. */
    private CompletableFuture<AppendEntriesReplyProto> handOver(
            RaftServer.Division member, AppendEntriesRequestProto request) {
        try {
            if (!ready.contains(member.getMemberId().getGroupId())) {
                throw new ServerNotReadyException(member.getMemberId() + " is starting or closing");
            }
            return FollowerLog.append(member, request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Limits the reply's commit index to the flush index. Ratis may report entries as committed
     * that this node is still writing.
     */
    private static AppendEntriesReplyProto onDisk(
            RaftServer.Division member, AppendEntriesReplyProto reply) {
        long flushed = member.getRaftLog().getFlushIndex();
        return reply.getFollowerCommit() <= flushed
                ? reply
                : reply.toBuilder().setFollowerCommit(flushed).build();
    }

    /**
     * Fails an acknowledgement unless its entries are on disk. After a truncation, Ratis reports
     * the following entries as written too early.
     */
    private AppendEntriesReplyProto checked(
            RaftServer.Division member, AppendEntriesReplyProto reply) {
        if (broken.contains(member.getMemberId().getGroupId())) {
            throw new CompletionException(new IOException("the log cannot be written"));
        }
        long flushed = member.getRaftLog().getFlushIndex();
        if (flushed < reply.getMatchIndex()) {
            throw new CompletionException(
                    new IOException(
                            "only entries up to "
                                    + flushed
                                    + " are on the disk, not "
                                    + reply.getMatchIndex()));
        }
        return reply;
    }
}
