package io.nextval.server.consensus.replication;

import io.nextval.server.config.StartupException;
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
import java.util.ArrayDeque;
import java.util.Deque;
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
 * Hands what leaders send to this node's groups, and answers that entries are there once they are
 * on the disk. The event loop of the Raft port only.
 *
 * <p><b>Why an answer waits for what came before.</b> A leader that got no answer sends its entries
 * again. Ratis' follower then finds them in its memory and says at once that it has them, though
 * the disk that the first answer waits for may stand still; the leader would count a copy that a
 * loss of power takes away. So a yes to entries waits until all that came for their group before,
 * over whatever connection, is on the disk. The log's flush index does not say that alone: until a
 * part of the log that a new leader replaces is cut off, it counts that part. A heartbeat's answer
 * says nothing about entries, so it does not wait.
 *
 * <p><b>Faults.</b> When an entry cannot be written, Ratis writes none to that log any more and
 * tells the state machine first, which stops the node; no yes follows ({@link #logFailed}). Any
 * other failure, as of a new term that found no room on the disk, ends with its request: the leader
 * sends the entries again. If all of them keep failing, the node stops ({@link FailingAppends}).
 * While the disk is stalled, every request is refused, so that nothing piles up here and the leader
 * counts this node as down.
 *
 * <p><b>Threads.</b> A follower takes entries of its leader on the event loop, without a hand-over.
 * A request that may wait, and those for the same group that come meanwhile, are handed over by
 * another thread, in their order. There are three kinds. A vote or a snapshot may hold the group's
 * lock during an fsync. A new term is made durable first, and a member that stands for election
 * waits for the end of that, for which it may need answers that come over this very loop. And while
 * a follower catches up, Ratis' queue to the disk fills, which has room for 4,096 entries and makes
 * whoever brings more wait.
 */
public final class IncomingEntries {
    private static final CompletableFuture<AppendEntriesReplyProto> NOTHING =
            CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());

    /** So many entries may be on their way to the disk before others are brought by a thread. */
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
     * The groups that Ratis takes entries for. While it starts or closes one it refuses them as
     * well, and logs an error for each.
     */
    private final Set<RaftGroupId> ready = ConcurrentHashMap.newKeySet();

    /** The groups whose log cannot be written until the node was started again. */
    private final Set<RaftGroupId> broken = ConcurrentHashMap.newKeySet();

    /**
     * @param waiting runs what may wait for an election; one thread for each group must be free
     * @param leaders told of each request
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

    /** Whether a group takes entries; any thread. */
    boolean ready(RaftGroupId group) {
        return ready.contains(group);
    }

    /** Lets a group take entries from here on; any thread. */
    void begin(RaftGroupId group) {
        ready.add(group);
    }

    /** No group takes entries any more; any thread. */
    void end() {
        ready.clear();
    }

    /** An entry could not be written; told before its request fails. Any thread. */
    void logFailed(RaftGroupId group) {
        broken.add(group);
    }

    /** Hands over a request, with entries or without. */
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
            return CompletableFuture.failedFuture(e);
        }
    }

    private static <T> CompletableFuture<T> refuseSlowly(Throwable reason) {
        CompletableFuture<T> refusal = new CompletableFuture<>();
        AFTER_A_PAUSE.execute(() -> refusal.completeExceptionally(reason));
        return refusal;
    }

    /**
     * Another thread is about to handle a call that may hold the group's lock during an fsync.
     *
     * @return to be run when the call has ended, on any thread
     */
    Runnable expectLock(RaftRpcRequestProto call) {
        Intake intake =
                LeaderExitDetector.hasIds(call)
                        ? intakes.get(RaftGroupId.valueOf(call.getRaftGroupId().getId()))
                        : null;
        if (intake == null) {
            return () -> {}; // a group's first request is never taken on the event loop
        }
        intake.lockHolders.incrementAndGet();
        return intake.lockHolders::decrementAndGet;
    }

    /**
     * A snapshot has replaced the group's log. Ratis discards the queued writes without completing
     * their futures, so their requests fail here; otherwise all later ones would wait for them.
     */
    void logReplaced(RaftGroupId group) {
        Intake intake = intakes.get(group);
        if (intake != null) {
            IOException replaced = new IOException("a snapshot has replaced the log");
            intake.unanswered.forEach(answer -> answer.completeExceptionally(replaced));
        }
    }

    /** The requests that came for one group. */
    private final class Intake {
        /** Done when Ratis has the last request. */
        private CompletableFuture<?> handedOver = NOTHING;

        /** Done when all entries until now are on the disk, or failed with their request. */
        private CompletableFuture<?> written = NOTHING;

        /** Entries on their way to the disk. */
        private final AtomicInteger unwritten = new AtomicInteger();

        /** Ratis' answers to the latest requests with entries, oldest first. */
        private final Deque<CompletableFuture<?>> unanswered = new ArrayDeque<>();

        /** Calls on other threads that may hold the group's lock. */
        private final AtomicInteger lockHolders = new AtomicInteger();

        /** The latest term that is known to survive a power loss. */
        private volatile long durableTerm = -1;

        private final FailingAppends failures = new FailingAppends();

        @SuppressWarnings("FutureReturnValueIgnored") // the nested ones are composed here
        CompletableFuture<AppendEntriesReplyProto> take(
                RaftServer.Division member, AppendEntriesRequestProto request) {
            int entries = request.getEntriesCount();
            boolean waitsForNobody =
                    handedOver.isDone()
                            && lockHolders.get() == 0
                            && durableTerm == request.getLeaderTerm()
                            && follows(member, request)
                            && (entries == 0 || unwritten.get() + entries <= UNWRITTEN_MAX);
            CompletableFuture<AppendEntriesReplyProto> atOnce =
                    waitsForNobody ? handOverIfFollowing(member, request) : null;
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
            while (!unanswered.isEmpty() && unanswered.getFirst().isDone()) {
                unanswered.removeFirst();
            }
            unanswered.addLast(answer);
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

        /** Hands over a request of any term. Blocks. */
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

    /** Ratis says that entries are committed here of which some may still be being written. */
    private static AppendEntriesReplyProto onDisk(
            RaftServer.Division member, AppendEntriesReplyProto reply) {
        long flushed = member.getRaftLog().getFlushIndex();
        return reply.getFollowerCommit() <= flushed
                ? reply
                : reply.toBuilder().setFollowerCommit(flushed).build();
    }

    /** After a part of the log was cut off, Ratis says too early that what follows is written. */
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
