package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.election.CheckQuorum;
import io.nextval.server.consensus.election.Divergence;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;
import io.nextval.server.consensus.transport.RaftTiming;
import io.nextval.server.security.tls.LogRateLimiter;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replicates a leader's log to one follower of one group. It sends the entries that the follower
 * lacks, with several requests in flight, and tracks the follower's progress.
 *
 * <p><b>Threads.</b> The connection's event loop sends new entries and reads replies, so an entry
 * for a follower that keeps up needs at most one thread switch. The appender's own thread does the
 * rare or slow work: heartbeats, snapshots, and entries for a follower that lags so far that they
 * may have to be read from disk. {@code pending} and the follower's next index change together,
 * under this object's monitor.
 *
 * <p><b>Why no entry is lost or duplicated.</b> Ratis' follower checks each request's position
 * against its log, and acknowledges only what is on its disk; its match index only grows. When a
 * request may have been lost, the next index returns to the first unacknowledged entry, but stays
 * above the match index. The follower recognizes entries that it receives twice. Until the
 * follower's first successful reply, and after each error, only one request with entries is in
 * flight.
 *
 * <p><b>No exception ends the thread.</b> Ratis would replace the appender with one that treats the
 * follower as a node that is being added, and ignores its higher term.
 *
 * <p><b>Spare followers.</b> With three voters, the leader and one follower form a quorum. A
 * follower is spare if the entries of its last acknowledgement were already committed without it.
 * Entries for a spare follower are batched, so that they cost it one disk write and one reply. The
 * batch is sent when the log has not grown for 4 ms, and after 25 ms at the latest. A follower
 * whose acknowledgement committed the last entry is not spare, so as many followers as a quorum
 * needs receive every entry at once. If one of them stalls or dies, the log stops growing, and a
 * spare follower receives the entries. Each acknowledgement decides again whether its sender is
 * spare, so this needs no configuration or coordination. It raises the throughput of a single
 * caller by more than a fifth, and that of 64 callers by a tenth.
 *
 * <p><b>Commit index.</b> The next request with entries carries it. If there is none for {@link
 * #COMMIT_PUSH_MILLIS}, it is sent alone. So a follower applies committed entries soon, and under
 * load the commit index costs no extra request. It is sent again only if the request fails, or if
 * the reply reports a lower index: see {@link PendingRequests#needsRequestFor}.
 *
 * <p><b>A busy group.</b> When several groups share the processors, each group's entries are
 * several milliseconds apart, and both delays would expire after nearly every entry. So both are
 * {@link #BUSY_DELAY_MILLIS} while many callers share the entries. That delays only when a follower
 * applies entries, and with it a linearizable read on that follower.
 */
final class PipelinedAppender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(PipelinedAppender.class);

    /** The maximum number of requests with entries in flight. */
    private static final int PENDING_MAX = 16;

    /** An entry within this distance of the log's end is in memory, unless it was purged. */
    private static final int CLOSE_ENTRIES = 256;

    private static final long COMMIT_PUSH_MILLIS = 2;

    /** How long a batch for a spare follower waits for one more entry. */
    private static final long SPARE_MICROS_MAX = Long.getLong("nextval.raft.spareMicros", 4_000);

    /** Replaces both delays above while the group {@linkplain LoadHint#isBusy is busy}. */
    private static final long BUSY_DELAY_MILLIS = 25;

    /** A batch of this many entries is sent to a spare follower at once. */
    private static final int SPARE_ENTRIES_MAX = 64;

    private static final long WAIT_MILLIS_MAX = RaftTiming.millis(100);

    /** The longest interval between two messages to a follower, not counting the wait above. */
    private static final long HEARTBEAT_MILLIS = RaftTiming.millis(250);

    private final LogRateLimiter gate = new LogRateLimiter();
    private final PeerConnection connection;

    private final StalledLogs logs;
    private final OutgoingSnapshots snapshots;
    private final CheckQuorum quorums;
    private final long term;

    private final long timeoutMillis;
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicBoolean pumping = new AtomicBoolean();
    private final PendingRequests pending = new PendingRequests();
    private boolean probing = true;

    /** Confined to the event loop, like the next four fields. */
    private boolean commitCheckScheduled;

    /** Whether the entries of this follower's last acknowledgement were committed without it. */
    private boolean spare;

    /** When the current batch for a spare follower began; 0 if there is none. */
    private long heldSinceNanos;

    /** The end of the log as that batch last saw it, and when it first saw that end. */
    private long heldEnd;

    private long heldEndNanos;

    /** Whether a timer will send the batched entries, so that new ones need not wake the loop. */
    private volatile boolean holding;

    PipelinedAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
        PeerService service = (PeerService) server.getRaftServer().getServerRpc();
        this.connection = service.connection(follower.getPeer());
        this.timeoutMillis = service.timeoutMillis();
        this.logs = service.logs();
        this.quorums = service.quorums();
        this.term = server.getInfo().getCurrentTerm();
        logs.followers(server.getMemberId().getGroupId()).put(follower.getId(), follower);
        service.witness().leads(server.getMemberId().getGroupId(), term, server.getId());
        this.snapshots = new OutgoingSnapshots(this, service.commits(), this::raiseMatchIndex);
    }

    @Override
    public long getCallId() {
        return callIds.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    @Override
    public synchronized boolean hasPendingDataRequests() {
        return pending.withEntries() > 0;
    }

    /**
     * Called when there are new entries or a new commit index. The commit index is not sent at
     * once. Thread-safe.
     */
    @Override
    public void notifyLogAppender() {
        if (!holding && hasAppendEntries() && pumping.compareAndSet(false, true)) {
            connection.loop().execute(this::pump);
        }
    }

    @Override
    public void triggerHeartbeat() {
        super.triggerHeartbeat();
        wakeThread();
    }

    private void wakeThread() {
        super.notifyLogAppender();
    }

    private void pump() {
        pumping.set(false);
        try {
            boolean behind = false;
            while (isRunning() && hasAppendEntries()) {
                if (!isClose()) {
                    behind = true;
                    break;
                }
                if (mayWait() || !connection.worthTrying() || !send(false)) {
                    break;
                }
                heldSinceNanos = 0;
            }
            if (behind) {
                wakeThread();
            }
            scheduleCommitCheck();
        } catch (RaftLogIOException | RuntimeException e) {
            logFailure("entries", e);
        }
    }

    /**
     * Whether to keep batching the entries that this follower lacks. If so, a timer checks again.
     */
    private boolean mayWait() {
        if (!spare || SPARE_MICROS_MAX == 0) {
            return false;
        }
        long now = System.nanoTime();
        if (heldSinceNanos == 0) {
            heldSinceNanos = now;
        }
        long end = getRaftLog().getNextIndex();
        if (end != heldEnd) {
            heldEnd = end;
            heldEndNanos = now;
        }
        long leftMicros =
                Math.max(BUSY_DELAY_MILLIS * 1_000, SPARE_MICROS_MAX)
                        - TimeUnit.NANOSECONDS.toMicros(now - heldSinceNanos);
        if (!isBusy()) {
            long quietMicros = TimeUnit.NANOSECONDS.toMicros(now - heldEndNanos);
            leftMicros = Math.min(leftMicros, SPARE_MICROS_MAX - quietMicros);
        }
        long lacking = end - getFollower().getNextIndex();
        if (leftMicros <= 0 || lacking >= SPARE_ENTRIES_MAX) {
            return false;
        }
        if (!holding) {
            holding = true;
            var unused =
                    connection.loop().schedule(this::checkHeld, leftMicros, TimeUnit.MICROSECONDS);
        }
        return true;
    }

    private void checkHeld() {
        holding = false;
        if (isRunning() && hasAppendEntries()) {
            pump();
        }
    }

    private boolean isClose() {
        long next = getFollower().getNextIndex();
        return next >= getRaftLog().getStartIndex()
                && getRaftLog().getNextIndex() - next <= CLOSE_ENTRIES;
    }

    private void scheduleCommitCheck() {
        if (!commitCheckScheduled) {
            commitCheckScheduled = true;
            var unused =
                    connection
                            .loop()
                            .schedule(this::checkCommit, commitPushMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private long commitPushMillis() {
        return isBusy() ? BUSY_DELAY_MILLIS : COMMIT_PUSH_MILLIS;
    }

    private boolean isBusy() {
        return getServer().getStateMachine() instanceof LoadHint load && load.isBusy();
    }

    private void checkCommit() {
        commitCheckScheduled = false;
        if (!isRunning()) {
            return;
        }
        long committed = getRaftLog().getLastCommittedIndex();
        boolean open = committed < getRaftLog().getNextIndex() - 1;
        boolean commitOutdated = getFollower().getCommitIndex() < committed;
        boolean quiet = getFollower().getLastRpcSendTime().elapsedTimeMs() >= commitPushMillis();
        try {
            if (commitOutdated && quiet && !hasAppendEntries() && connection.worthTrying()) {
                sendCommitIndex(committed);
            }
        } catch (RaftLogIOException | RuntimeException e) {
            logFailure("the commit index", e);
        }
        if (open || commitOutdated) {
            scheduleCommitCheck();
        }
    }

    private synchronized void sendCommitIndex(long committed) throws RaftLogIOException {
        if (pending.needsRequestFor(committed)) {
            send(true);
        }
    }

    /** Ratis throws if the term changes while a request is built, which needs no warning. */
    private void logFailure(String what, Throwable cause) {
        boolean stopping = !isRunning() || connection.loop().isShuttingDown();
        LOG.atLevel(!stopping && gate.opens(what) ? Level.WARN : Level.DEBUG)
                .setCause(cause)
                .log("{}: {} could not be sent", this, what);
    }

    /** Sends one request, if there is something to send and the limit on requests allows it. */
    private synchronized boolean send(boolean withoutEntries) throws RaftLogIOException {
        boolean full =
                pending.withEntries() >= PENDING_MAX || (probing && pending.withEntries() > 0);
        if (full && !withoutEntries) {
            return false;
        }
        long callId = callIds.getAndIncrement();
        AppendEntriesRequestProto request = nextRequest(callId, withoutEntries);
        if (request == null) {
            return false;
        }
        resetHeartbeatTrigger();
        int entries = request.getEntriesCount();
        pending.add(callId, request);
        if (entries > 0) {
            getFollower().increaseNextIndex(request.getEntries(entries - 1).getIndex() + 1);
        }
        getFollower().updateLastRpcSendTime(entries == 0);
        connection.call(PeerCall.APPEND_ENTRIES, request, new Reply(callId));
        return true;
    }

    /** Null if there is nothing to send, or if the entries must wait. */
    private @Nullable AppendEntriesRequestProto nextRequest(long callId, boolean withoutEntries)
            throws RaftLogIOException {
        long next = getFollower().getNextIndex();
        TermIndex previous = getPrevious(next);
        List<LogEntryProto> entries = List.of();
        if (!withoutEntries) {
            entries = previous == null && next > 0 ? entries : LogBatch.read(getRaftLog(), next);
            if (entries.isEmpty() || mustWait()) {
                return null;
            }
        } else if (pending.withEntries() > 0) {
            previous = null; // the follower may not have that entry yet
        }
        // This throws if the term has changed, after which the log may have been truncated.
        return getLeaderState()
                .newAppendEntriesRequestProto(getFollower(), entries, previous, callId);
    }

    /**
     * A learner gets no entries while the configuration is uncommitted. It may just have been
     * demoted, and voters that lack that entry still need its vote. With the entry, it would refuse
     * them, and could not campaign itself. Delaying entries cannot affect safety.
     */
    private boolean mustWait() {
        RaftConfiguration now = getServer().getRaftConf();
        return now.getLogEntryIndex() > getRaftLog().getLastCommittedIndex()
                && now.getPeer(getFollowerId()) == null;
    }

    /**
     * Sends heartbeats, snapshots and entries that must be read from disk. Runs on the appender's
     * own thread.
     */
    @Override
    public void run() throws InterruptedException {
        for (boolean first = true; isRunning(); first = false) {
            try {
                resetIfUnresponsive();
                sendWhatIsDue();
            } catch (IOException | RuntimeException | Error e) {
                logFailure("entries", e);
            }
            if (first) {
                quorums.asked(getServer().getMemberId().getGroupId(), term);
            }

            long wait = Math.min(getHeartbeatWaitTimeMs(), waitMillis());
            getEventAwaitForSignal().await(Math.max(1, wait), TimeUnit.MILLISECONDS);
        }
    }

    /** With nothing to send or retry, the thread skips the wake-ups before the next heartbeat. */
    private synchronized long waitMillis() {
        boolean idle = !probing && !hasAppendEntries() && !hasUnanswered(WAIT_MILLIS_MAX);
        long left = 3 * WAIT_MILLIS_MAX - getFollower().getLastRpcSendTime().elapsedTimeMs();
        return idle ? Math.max(left, WAIT_MILLIS_MAX) : WAIT_MILLIS_MAX;
    }

    private synchronized boolean hasUnanswered(long millis) {
        return pending.hasOlderThan(millis);
    }

    private void sendWhatIsDue() throws IOException {
        if (!connection.worthTrying()) {
            return;
        }
        SnapshotInfo snapshot = shouldSendAppendEntries() ? shouldInstallSnapshot() : null;
        if (snapshot != null && !Divergence.of(getServer())) {
            snapshots.send(snapshot);
            return;
        }
        if (getHeartbeatWaitTimeMs() <= 0
                || getFollower().getLastRpcSendTime().elapsedTimeMs() >= HEARTBEAT_MILLIS) {
            send(true);
        }
        while (isRunning() && hasAppendEntries() && shouldInstallSnapshot() == null) {
            if (isClose()) {
                notifyLogAppender();
                break;
            }
            if (!send(false)) {
                break;
            }
        }
    }

    /** Resets the connection, which all groups share, if a request has had no reply in time. */
    private void resetIfUnresponsive() {
        if (hasUnanswered(timeoutMillis)) {
            connection.reset("no answer within " + timeoutMillis + " ms; " + progress());
        }
    }

    /** Handles the reply to one request, on the event loop. */
    private final class Reply implements PeerReply {
        private final long callId;

        Reply(long callId) {
            this.callId = callId;
        }

        @Override
        public void received(ByteBuffer message) throws IOException {
            onReply(callId, AppendEntriesReplyProto.parseFrom(message));
        }

        @Override
        public void failed(IOException cause) {
            onFailure(callId, cause);
        }
    }

    private void onReply(long callId, AppendEntriesReplyProto reply) {
        PendingRequests.Request request;
        synchronized (this) {
            request = pending.remove(callId);
        }
        if (isImpossible(reply)) {
            return;
        }
        FollowerInfo follower = getFollower();
        if (request != null) {
            follower.updateLastRespondedAppendEntriesSendTime(request.sent());
        }
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SUCCESS -> {
                synchronized (this) {
                    probing = false;
                }
                getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
                if (request != null && request.firstIndex() >= 0) {
                    spare = reply.getMatchIndex() <= getRaftLog().getLastCommittedIndex();
                }
                raiseMatchIndex(reply.getMatchIndex());
            }
            case NOT_LEADER -> {
                if (onFollowerTerm(reply.getTerm())) {
                    return;
                }
            }
            case INCONSISTENCY -> {
                // Committed entries are the same on every replica, and a leader has them all, so
                // the follower's commit index counts as a match. That holds only for this reply's
                // value, which the follower read before it checked the term.
                getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
                raiseMatchIndex(reply.getFollowerCommit());
                if (request != null) {
                    startAgainAt(nextIndexAfterRefusal(request.firstIndex(), reply.getNextIndex()));
                }
            }
            default -> LOG.warn("{}: unexpected answer {}", this, reply.getResult());
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        if (hasAppendEntries()) {
            pump();
        }
    }

    /**
     * A follower that reports entries beyond this leader's log has another history. It must not
     * count for a quorum, and one such node must not stop the leader.
     */
    private boolean isImpossible(AppendEntriesReplyProto reply) {
        long reported =
                switch (reply.getResult()) {
                    case SUCCESS -> reply.getMatchIndex();
                    case INCONSISTENCY -> reply.getFollowerCommit();
                    default -> RaftLog.INVALID_LOG_INDEX;
                };
        if (!isRunning() || reported < getRaftLog().getNextIndex()) {
            return false;
        }
        if (isRunning() && gate.opens("impossible")) {
            LOG.error(
                    "{}: the follower reports entry {}, which this leader does not have; ignoring it",
                    this,
                    reported);
        }
        return true;
    }

    private void raiseMatchIndex(long index) {
        FollowerInfo follower = getFollower();
        synchronized (this) {
            if (!follower.updateMatchIndex(index)) {
                return;
            }
            follower.updateNextIndex(index + 1);
        }
        getLeaderState().onFollowerSuccessAppendEntries(follower);
    }

    /**
     * A follower refuses entries that it has already committed, which happens when its replies were
     * lost. The leader skips them only up to the match index, which that refusal has raised. The
     * follower may have committed more after it read the commit index for its reply. If the leader
     * skipped those entries too and had no later ones, the match index would never reach them, and
     * leadership could not be transferred to this follower.
     */
    private long nextIndexAfterRefusal(long firstIndex, long wanted) {
        long unmatched = getFollower().getMatchIndex() + 1;
        return firstIndex >= 0 && firstIndex < unmatched && unmatched < wanted
                ? unmatched
                : getNextIndexForInconsistency(firstIndex, wanted);
    }

    private void onFailure(long callId, IOException cause) {
        if (DiskWatch.isRefusal(cause)) {
            logs.refusedBy(getFollowerId());
        }
        boolean repeated;
        synchronized (this) {
            repeated = probing;
            if (!pending.contains(callId)) {
                return;
            }
            long first = pending.firstIndex();
            if (first < 0) {
                forget();
            } else {
                startAgainAt(Math.max(first, getFollower().getMatchIndex() + 1));
            }
        }
        LOG.debug("{}: {}; {}", this, cause.toString(), progress());
        // A proxy in front of a dead node accepts each connection, and closes it at once.
        if (!repeated && connection.worthTrying()) {
            wakeThread();
        }
    }

    /** The follower's progress for log messages: {@code has 4, next 7, 2 under way, probing}. */
    synchronized String progress() {
        return "has "
                + getFollower().getMatchIndex()
                + ", next "
                + getFollower().getNextIndex()
                + ", "
                + pending.withEntries()
                + " under way"
                + (probing ? ", probing" : "");
    }

    private synchronized void startAgainAt(long nextIndex) {
        forget();
        getFollower().setNextIndex(nextIndex);
    }

    private void forget() {
        pending.clear();
        probing = true;
    }
}
