package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerConnection;
import io.nextval.server.consensus.transport.PeerReply;
import io.nextval.server.consensus.transport.RaftTiming;
import io.nextval.server.security.tls.LogRateLimiter;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A leader's work for one follower of one group: sends it the entries it lacks, several requests at
 * a time, and takes note of what it has.
 *
 * <p><b>Threads.</b> New entries are sent and replies are read on the event loop of the connection,
 * so that an entry on its way to a follower that keeps up costs no hand-over but the one to the
 * loop. The appender's own thread does what is rare or may take long: heartbeats, snapshots, and
 * entries for a follower so far behind that they may have to be read from the disk. {@code pending}
 * and the follower's next index change together, under the lock of this object.
 *
 * <p><b>Why nothing is lost or doubled.</b> Ratis' follower checks the place of each request in its
 * log and answers by what is on its disk; its match index only grows. When a request may have been
 * lost, the next index goes back to the first one that was not answered, never further than the
 * match index; what is then sent twice is recognised by the follower. Until a follower has answered
 * once, and after each error, only one request is under way.
 *
 * <p><b>A spare follower.</b> With three members the leader and one follower are the majority. A
 * follower whose last answer came when its entries were committed without it is spare, and entries
 * for it wait up to 4 ms for more, which then cost it one write to the disk and one answer. Whose
 * answer committed the last entry is not spare, so as many followers as a majority needs get
 * everything at once; if one of them stalls or dies, a spare one has the entries 4 ms later. What
 * is spare is found out with each answer, so nothing has to be configured or agreed on. It gives a
 * lone caller a fifth more numbers, and 64 callers a tenth.
 *
 * <p><b>Commit index.</b> It travels with the next entries. If there are none for {@link
 * #COMMIT_PUSH_MILLIS} it is sent alone, so that a follower applies what is committed soon, and
 * under load nothing is sent twice for it.
 *
 * <p><b>A busy group.</b> When several groups share the processors, each group's entries are
 * several milliseconds apart, and both delays would expire after nearly every entry. So they are
 * {@link #BUSY_DELAY_MILLIS} while many callers share the entries. That delays only what a follower
 * applies, and with it a linearizable read on that follower.
 */
final class PipelinedAppender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(PipelinedAppender.class);

    /** Requests with entries that are under way at once. */
    private static final int PENDING_MAX = 16;

    /** An entry so close to the end of the log is in memory, if the log has it at all. */
    private static final int CLOSE_ENTRIES = 256;

    private static final long COMMIT_PUSH_MILLIS = 2;

    /** How long entries wait for more on their way to a spare follower. */
    private static final long SPARE_MICROS_MAX = Long.getLong("nextval.raft.spareMicros", 4_000);

    /** Replaces both delays above while the group {@linkplain LoadHint#isBusy is busy}. */
    private static final long BUSY_DELAY_MILLIS = 25;

    /** So many entries go to a spare follower without waiting for more. */
    private static final int SPARE_ENTRIES_MAX = 64;

    private static final long WAIT_MILLIS_MAX = RaftTiming.millis(100);

    /** So often a follower hears of its leader at least, give or take the wait above. */
    private static final long HEARTBEAT_MILLIS = RaftTiming.millis(250);

    /** Each attempt reads the snapshot, and new entries wake the thread all the time. */
    private static final long SNAPSHOT_RETRY_NANOS =
            TimeUnit.MILLISECONDS.toNanos(RaftTiming.millis(500));

    /** A request without an answer yet; firstIndex is -1 for one without entries. */
    private record Pending(long callId, long firstIndex, Timestamp sent) {}

    private final LogRateLimiter gate = new LogRateLimiter();
    private final PeerConnection connection;

    private final JoiningFollower joining;
    private final long timeoutMillis;
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicBoolean pumping = new AtomicBoolean();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private int pendingEntries;
    private boolean probing = true;

    /** The appender's own thread only. */
    private long snapshotNotBefore = System.nanoTime();

    /** The event loop only, as all below. */
    private boolean commitCheckScheduled;

    /** Whether this follower is spare: its last answer came when the entries were committed. */
    private boolean spare;

    /** When the oldest of the entries that wait was seen; 0 if none waits. */
    private long heldSinceNanos;

    /** Whether entries wait; then they are looked at again soon, whoever tells of more. */
    private volatile boolean holding;

    PipelinedAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
        PeerService service = (PeerService) server.getRaftServer().getServerRpc();
        this.connection = service.connection(follower.getPeer());
        this.timeoutMillis = service.timeoutMillis();
        service.logs().followers(server.getMemberId().getGroupId()).put(follower.getId(), follower);
        service.witness()
                .leads(
                        server.getMemberId().getGroupId(),
                        server.getInfo().getCurrentTerm(),
                        server.getId());
        this.joining = new JoiningFollower(server, state, follower, service);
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
        return pendingEntries > 0;
    }

    /** Any thread: there are new entries, or a new commit index, which can wait a little. */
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

    /** Whether what this follower lacks should wait for more; if so, it is looked at again soon. */
    private boolean mayWait() {
        if (!spare || SPARE_MICROS_MAX == 0) {
            return false;
        }
        long now = System.nanoTime();
        if (heldSinceNanos == 0) {
            heldSinceNanos = now;
        }
        long heldMicros = TimeUnit.NANOSECONDS.toMicros(now - heldSinceNanos);
        long leftMicros = (isBusy() ? BUSY_DELAY_MILLIS * 1_000 : SPARE_MICROS_MAX) - heldMicros;
        long lacking = getRaftLog().getNextIndex() - getFollower().getNextIndex();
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
        boolean untold = getFollower().getCommitIndex() < committed;
        boolean quiet = getFollower().getLastRpcSendTime().elapsedTimeMs() >= commitPushMillis();
        try {
            if (untold && quiet && !hasAppendEntries() && connection.worthTrying()) {
                send(true);
            }
        } catch (RaftLogIOException | RuntimeException e) {
            logFailure("the commit index", e);
        }
        if (open || untold) {
            scheduleCommitCheck();
        }
    }

    /** Ratis throws when the term changes under a request; that is no cause for a warning. */
    private void logFailure(String what, Exception cause) {
        LOG.atLevel(getServer().getInfo().isLeader() && isRunning() ? Level.WARN : Level.DEBUG)
                .setCause(cause)
                .log("{}: {} could not be sent", this, what);
    }

    /** Sends one request, if there is something to send and room for it. */
    private synchronized boolean send(boolean withoutEntries) throws RaftLogIOException {
        boolean full = pendingEntries >= PENDING_MAX || (probing && pendingEntries > 0);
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
        long first = entries == 0 ? -1 : request.getEntries(0).getIndex();
        pending.add(new Pending(callId, first, Timestamp.currentTime()));
        if (entries > 0) {
            pendingEntries++;
            getFollower().increaseNextIndex(request.getEntries(entries - 1).getIndex() + 1);
        }
        getFollower().updateLastRpcSendTime(entries == 0);
        connection.call(PeerCall.APPEND_ENTRIES, request, new Reply(callId));
        return true;
    }

    /** Null if there is nothing to send, or if the entries must wait. */
    private @Nullable AppendEntriesRequestProto nextRequest(long callId, boolean withoutEntries)
            throws RaftLogIOException {
        AppendEntriesRequestProto request = newAppendEntriesRequest(callId, withoutEntries);
        return request != null && request.getEntriesCount() > 0 && mustWait() ? null : request;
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
     * Sends heartbeats, snapshots and what has to be read from the disk, on the appender's own
     * thread.
     */
    @Override
    public void run() throws InterruptedException, IOException {
        // Ratis takes no node in that was sent no snapshot; here the log says as much.
        getFollower().setAttemptedToInstallSnapshot();
        while (isRunning()) {
            SnapshotInfo snapshot = shouldSendAppendEntries() ? shouldInstallSnapshot() : null;
            if (!connection.worthTrying()) {
                LOG.trace("{}: the follower cannot be reached", this);
            } else if (snapshot != null) {
                installSnapshot(snapshot);
            } else {
                sendWhatIsDue();
            }
            breakSilence();
            joining.check();
            getLeaderState().checkHealth(getFollower());
            long wait = Math.min(getHeartbeatWaitTimeMs(), WAIT_MILLIS_MAX);
            getEventAwaitForSignal().await(Math.max(1, wait), TimeUnit.MILLISECONDS);
        }
    }

    private void sendWhatIsDue() throws RaftLogIOException {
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

    /** A connection that answers nothing is given up, for all groups. */
    private void breakSilence() {
        @Nullable Pending oldest;
        synchronized (this) {
            oldest = pending.peek();
        }
        if (oldest != null && oldest.sent.elapsedTimeMs() > timeoutMillis) {
            connection.reset("no answer within " + timeoutMillis + " ms; " + progress());
        }
    }

    private void installSnapshot(SnapshotInfo snapshot) throws IOException {
        if (System.nanoTime() - snapshotNotBefore < 0) {
            return;
        }
        LOG.atLevel(gate.opens("sending") ? Level.INFO : Level.DEBUG)
                .log(
                        "{}: the follower needs entry {}, which the log does not have; sending {}",
                        this,
                        getFollower().getNextIndex(),
                        snapshot);
        @Nullable InstallSnapshotReplyProto reply = null;
        try {
            for (InstallSnapshotRequestProto chunk :
                    newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)) {
                if (!isRunning()) {
                    return;
                }
                getFollower().updateLastRpcSendTime(false);
                reply = getServerRpc().installSnapshot(withCommittedConfiguration(chunk));
                getFollower().updateLastRpcResponseTime();
                if (!reply.getServerReply().getSuccess()) {
                    break;
                }
            }
        } catch (IOException | RuntimeException e) {
            snapshotNotBefore = System.nanoTime() + SNAPSHOT_RETRY_NANOS;
            LOG.atLevel(gate.opens("snapshot") ? Level.WARN : Level.DEBUG)
                    .log("{}: cannot send the snapshot; retrying: {}", this, e.toString());
            return;
        }
        if (reply != null) {
            onSnapshotReply(reply, snapshot);
        }
    }

    /** Ratis attaches the latest configuration, which a later leader may discard. */
    private InstallSnapshotRequestProto withCommittedConfiguration(
            InstallSnapshotRequestProto chunk) throws IOException {
        LogEntryProto committed = ReceivedConfiguration.saved(getServer());
        if (committed == null) {
            throw new IOException("the Raft configuration file is missing");
        }
        return chunk.toBuilder().setLastRaftConfigurationLogEntryProto(committed).build();
    }

    private void onSnapshotReply(InstallSnapshotReplyProto reply, SnapshotInfo snapshot) {
        switch (reply.getResult()) {
            case SUCCESS, ALREADY_INSTALLED -> {
                // who has it already, since the last answer was lost, does not say which
                long index = snapshot.getTermIndex().getIndex();
                getFollower().setSnapshotIndex(index);
                getFollower().setAttemptedToInstallSnapshot();
                LOG.info("{}: the follower has the snapshot up to entry {}", this, index);
            }
            case SNAPSHOT_UNAVAILABLE -> getFollower().setAttemptedToInstallSnapshot();
            case NOT_LEADER -> onFollowerTerm(reply.getTerm());
            default -> LOG.info("{}: snapshot: {}", this, reply.getResult());
        }
    }

    /** The answer to one request; on the event loop. */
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
        Pending request = remove(callId);
        FollowerInfo follower = getFollower();
        if (request != null) {
            follower.updateLastRespondedAppendEntriesSendTime(request.sent);
        }
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SUCCESS -> {
                synchronized (this) {
                    probing = false;
                }
                getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
                if (request != null && request.firstIndex >= 0) {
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
                // Committed entries are the same on every member and a leader has them all. Of this
                // answer only: the follower read its commit index before it checked the term.
                getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
                raiseMatchIndex(reply.getFollowerCommit());
                if (request != null) {
                    startAgainAt(nextIndexAfterRefusal(request.firstIndex, reply.getNextIndex()));
                }
            }
            default -> LOG.warn("{}: unexpected answer {}", this, reply.getResult());
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        if (hasAppendEntries()) {
            pump();
        }
    }

    private void raiseMatchIndex(long index) {
        FollowerInfo follower = getFollower();
        if (follower.updateMatchIndex(index)) {
            follower.updateNextIndex(index + 1);
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
    }

    /**
     * A follower refuses entries that it has committed, which happens when its answers were lost.
     * They are passed over only as far as the match index has come by that: the follower may have
     * committed more since it read what it told, and if nothing is sent after that, nothing raises
     * the match index, without which the follower cannot be handed the lead.
     */
    private long nextIndexAfterRefusal(long firstIndex, long wanted) {
        long unmatched = getFollower().getMatchIndex() + 1;
        return firstIndex >= 0 && firstIndex < unmatched && unmatched < wanted
                ? unmatched
                : getNextIndexForInconsistency(firstIndex, wanted);
    }

    private void onFailure(long callId, IOException cause) {
        Pending first = null;
        synchronized (this) {
            boolean known = pending.stream().anyMatch(p -> p.callId == callId);
            if (!known) {
                return;
            }
            for (Pending p : pending) {
                if (p.firstIndex >= 0) {
                    first = p;
                    break;
                }
            }
            if (first == null) {
                forget();
            } else {
                startAgainAt(Math.max(first.firstIndex, getFollower().getMatchIndex() + 1));
            }
        }
        LOG.debug("{}: {}; {}", this, cause.toString(), progress());
        if (connection.worthTrying()) {
            wakeThread();
        }
    }

    /** Where the follower stands, for logs: as in {@code has 4, next 7, 2 under way, probing}. */
    synchronized String progress() {
        return "has "
                + getFollower().getMatchIndex()
                + ", next "
                + getFollower().getNextIndex()
                + ", "
                + pendingEntries
                + " under way"
                + (probing ? ", probing" : "");
    }

    private synchronized void startAgainAt(long nextIndex) {
        forget();
        getFollower().setNextIndex(nextIndex);
    }

    private void forget() {
        pending.clear();
        pendingEntries = 0;
        probing = true;
    }

    /** Null if the request was given up before. */
    private synchronized @Nullable Pending remove(long callId) {
        for (Iterator<Pending> i = pending.iterator(); i.hasNext(); ) {
            Pending p = i.next();
            if (p.callId == callId) {
                i.remove();
                if (p.firstIndex >= 0) {
                    pendingEntries--;
                }
                return p;
            }
        }
        return null;
    }
}
