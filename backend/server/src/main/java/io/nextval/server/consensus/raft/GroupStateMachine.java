package io.nextval.server.consensus.raft;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.election.Divergence;
import io.nextval.server.consensus.peers.PeerRequests;
import io.nextval.server.consensus.proposal.InternalProposal;
import io.nextval.server.consensus.proposal.PendingBatch;
import io.nextval.server.consensus.replication.ForwardedWrites;
import io.nextval.server.consensus.replication.LoadHint;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.replication.ReceivedConfiguration;
import io.nextval.server.consensus.storage.SegmentNames;
import io.nextval.server.consensus.storage.SnapshotFiles;
import io.nextval.server.consensus.storage.SnapshotSaver;
import io.nextval.server.consensus.timing.LogTimes;
import io.nextval.server.consensus.timing.RatisTimers;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adapts one group's {@link GroupState} to Ratis. It applies the committed entries in order, saves
 * and loads snapshots, and notifies the {@link GroupReplica} of leader changes. The state itself is
 * pure; everything that involves threads, files or Ratis is here.
 *
 * <p>Only the group's apply thread changes {@link #state}, or the installation of a snapshot while
 * that thread is paused. Other threads may call the thread-safe methods of {@link GroupState}.
 */
final class GroupStateMachine extends BaseStateMachine
        implements LoadHint, Divergence, ForwardedWrites {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);

    /**
     * How long at most a replica that has loaded a snapshot leaves the processor to catching up.
     */
    private static final long CATCH_UP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final SnapshotFiles snapshots = new SnapshotFiles();
    private final SegmentNames segmentNames = new SegmentNames();
    private final AtomicReference<@Nullable SnapshotRequest> snapshotRequest =
            new AtomicReference<>();
    private final int group;
    private final GroupReplica replica;
    private final SnapshotSaver saver;
    private final Consumer<StartupException> fatal;

    /** Held while an entry is applied, and by {@link #look}. */
    private final ReentrantLock changing = new ReentrantLock();

    private final LogTimes times;
    private final StateDigests digests;
    private @Nullable RaftGroupMemberId id;
    private final ExhaustionWarnings exhaustionWarnings = new ExhaustionWarnings(System::nanoTime);

    private volatile GroupState state;

    /** The log's worker thread only. */
    private @Nullable RaftLog log;

    /** The snapshot index that was last reported to Ratis. */
    private volatile long reportedIndex = RaftLog.INVALID_LOG_INDEX;

    /** Set if a configuration exists only in the log, so no snapshot may replace the log. */
    private volatile boolean configurationUnsaved;

    /**
     * The last entry that changed the state. A snapshot that another thread begins must end here:
     * Ratis counts a later configuration as applied before it has saved it. Guarded by {@link
     * #changing}.
     */
    private @Nullable TermIndex lastChange;

    /** Before this time, only a request causes a snapshot. Guarded by {@link #changing}. */
    private long catchUpEndNanos = System.nanoTime();

    GroupStateMachine(
            int group,
            GroupReplica replica,
            ExecutorService writer,
            Consumer<StartupException> fatal) {
        this.group = group;
        this.replica = replica;
        this.saver = new SnapshotSaver(snapshots, replica.meters(), writer, System::nanoTime);
        this.digests = new StateDigests(writer);
        this.fatal = fatal;
        this.times = replica.times();
        this.state = GroupState.empty(group);
    }

    GroupState state() {
        return state;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, groupId, raftStorage);
        id = RaftGroupMemberId.valueOf(server.getId(), groupId);
        RatisTimers.watch(id, times);
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            snapshots.init(raftStorage);
                            replica.divergence().open(snapshots.logDirectory());
                            loadSnapshot();
                        });
        replica.attach(this);
    }

    private void loadSnapshot() throws IOException {
        SnapshotFiles.Loaded loaded = snapshots.load();
        if (loaded == null) {
            state = GroupState.empty(group);
            setLastAppliedTermIndex(TermIndex.INITIAL_VALUE);
        } else {
            state = loaded.state();
            saver.loaded(loaded);
            setLastAppliedTermIndex(loaded.at());
            reportedIndex = saver.index();
            catchUpEndNanos = System.nanoTime() + CATCH_UP_NANOS_MAX;
        }
    }

    @Override
    public void close() throws IOException {
        if (id != null) {
            RatisTimers.forget(id, times);
        }
        super.close();
    }

    /** Ratis is about to queue the truncation of the log's files; an exception prevents that. */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        RaftServer.Division member = replica.division();
        if (member != null) {
            PeerRpcType.assertions(member.getRaftServer()).truncating(member, index);
        }
        return super.truncate(index);
    }

    @Override
    public boolean diverges() {
        return replica.divergence().isSet();
    }

    /** Ratis is about to fsync the log; a failure here fails the log. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        times.syncing(index);
        try {
            if (log == null) {
                log = getServer().join().getDivision(getGroupId()).getRaftLog();
            }
            segmentNames.sync(log, snapshots.logDirectory());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        return super.flush(index);
    }

    /** Called right before Ratis moves a snapshot from the leader into place. */
    @Override
    public void pause() {
        try {
            snapshots.forceReceived();
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot cannot be saved", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        snapshots.forceInstalled();
        setLastAppliedTermIndex(null);
        changing.lock();
        try {
            // The heap cannot hold two states. Readers of sequences wait for the lock; the
            // catalog is read without it, and is small.
            if (group != GroupState.CATALOG_GROUP) {
                state = GroupState.empty(group);
            }
            loadSnapshot();
        } finally {
            changing.unlock();
        }
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        LOG.info("group {}: installed snapshot at log index {}", group, reportedIndex);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    /**
     * Accepts only the entries of this node's proposer. So no command can pass an open block, and
     * the Raft port cannot bypass the checks on client requests.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        PendingBatch batch = replica.pendingBatch(request);
        TransactionContext context =
                TransactionContext.newBuilder()
                        .setStateMachine(this)
                        .setClientRequest(request)
                        .setLogData(request.getMessage().getContent())
                        .setStateMachineContext(batch)
                        .build();
        if (batch != null) {
            batch.begun(context);
        } else {
            context.setException(
                    new IOException("only nodes of this cluster may write to its log"));
        }
        return context;
    }

    /** Called under the monitor that a change of the term needs, right before the append. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction)
            throws IOException {
        if (transaction.getStateMachineContext() instanceof PendingBatch batch
                && !batch.mayBeAppendedIn(replica.term())) {
            throw new IOException("the entry returns blocks of an earlier term");
        }
        return transaction;
    }

    @Override
    public @Nullable CompletableFuture<Message> propose(Message request) {
        Command command =
                replica.leading() && !diverges()
                        ? PeerRequests.command(request, replica::allSupport)
                        : null;
        if (command == null) {
            return null;
        }
        InternalProposal proposal = new InternalProposal(group, command);
        replica.propose(proposal);
        return proposal.answer().thenApply(answer -> PeerRequests.reply(command, answer));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
        long from = System.nanoTime();
        long handedOutBefore = state.handedOut();
        List<Answer> answers;
        Batch batch;
        ByteString data = entry.getStateMachineLogEntry().getLogData();
        try {
            batch = BatchCodec.decode(data.asReadOnlyByteBuffer());
            answers = apply(entry, batch, from);
        } catch (CommandFormatException e) {
            stop(entry, e, "; start this node with the newer version that wrote it");
            throw e;
        } catch (RuntimeException e) {
            LOG.error("group {}: internal error", group, e);
            stop(entry, e, "");
            throw e;
        }

        replica.applied(batch, state);
        if (transaction.getStateMachineContext() instanceof PendingBatch pending) {
            replica.meters().handedOut(state.handedOut() - handedOutBefore);
            recordTimes(entry.getIndex(), pending.times(), from);
            replica.appliedOwn(batch, answers);
            pending.applied(answers);
            List<SequenceInfo> nearEnds = state.nearEnds();
            if (!nearEnds.isEmpty()) {
                exhaustionWarnings.tell(nearEnds);
            }
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private void recordTimes(long index, EntryTimes entry, long from) {
        long now = System.nanoTime();
        long committed = times.committed(index, from);
        entry.applied(times.onDisk(index, committed), committed, now);
        replica.meters().commits().add(now - entry.handedOver());
    }

    private List<Answer> apply(LogEntryProto entry, Batch batch, long fromNanos) {
        changing.lock();
        try {
            long logTimeBefore = state.logTimeMillis();
            List<Answer> answers = state.apply(batch);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            digests.applied(entry.getIndex(), state, logTimeBefore);
            saver.applied(
                    entry.getStateMachineLogEntry().getLogData().size(),
                    System.nanoTime() - fromNanos);
            lastChange = TermIndex.valueOf(entry);
            saveIfDueLocked();
            return answers;
        } finally {
            changing.unlock();
        }
    }

    /** The latest hashes of the state, by log index. */
    Map<Long, String> digests() {
        return digests.latest();
    }

    /** See {@link StateDigests#poll}. */
    void pollDigests() {
        changing.lock();
        try {
            TermIndex at = getLastAppliedTermIndex();
            digests.poll(at == null ? RaftLog.INVALID_LOG_INDEX : at.getIndex(), state);
        } finally {
            changing.unlock();
        }
    }

    /** Reads the state as it is, on the caller's thread; nothing is applied meanwhile. */
    <T> T look(Function<GroupState, T> reader) {
        changing.lock();
        try {
            return reader.apply(state);
        } finally {
            changing.unlock();
        }
    }

    private void stop(LogEntryProto at, RuntimeException cause, String remedy) {
        fatal.accept(
                new StartupException(
                        StartupException.EXIT_FAILURE,
                        "log entry "
                                + at.getIndex()
                                + " of group "
                                + group
                                + " cannot be applied ("
                                + cause.getMessage()
                                + ")"
                                + remedy,
                        cause));
    }

    /**
     * Captures the state on the apply thread, and writes it on another. Ratis may purge its log up
     * to the returned index, so that is always the index of a snapshot that is already durable.
     * Ratis calls this once after {@link #requestSnapshot}. With {@link
     * RaftSettings#snapshotThreshold}, it also calls at each entry of a long log until it gets a
     * newer index; if there is one, this only reports it.
     */
    @Override
    public long takeSnapshot() {
        long durable = saver.index();
        boolean unreported = durable > reportedIndex;
        reportedIndex = durable;
        SnapshotRequest request = snapshotRequest.getAndSet(null);
        changing.lock();
        try {
            TermIndex at = getLastAppliedTermIndex();
            if (at != null
                    && (request == null
                            ? !unreported && saver.hasRested()
                            : isWanted(request, at))) {
                save(at);
            }
        } finally {
            changing.unlock();
        }
        return durable;
    }

    private boolean isWanted(SnapshotRequest request, TermIndex at) {
        return switch (request) {
            case ALWAYS -> true;
            case IF_DUE ->
                    RaftSettings.snapshotThreshold() != null
                            || saver.isDue(state, at.getIndex(), true);
            case PURGE -> false;
        };
    }

    /**
     * Begins a snapshot that is due although no entry follows: one that has failed, or had to wait
     * for the previous one or for catching up. Never blocks.
     */
    void saveIfDue() {
        if (changing.tryLock()) {
            try {
                if (getLifeCycleState() == LifeCycle.State.RUNNING) {
                    saveIfDueLocked();
                }
            } finally {
                changing.unlock();
            }
        }
    }

    private void saveIfDueLocked() {
        TermIndex at = lastChange;
        if (at != null && saver.isDue(state, at.getIndex(), false) && !isCatchingUp()) {
            save(at);
        }
    }

    private boolean isCatchingUp() {
        return System.nanoTime() - catchUpEndNanos < 0 && !replica.keepsUp();
    }

    private void save(TermIndex at) {
        if (!configurationUnsaved) {
            saver.save(state, at);
        }
    }

    /** Tells the next {@link #takeSnapshot} what to do. */
    void requestSnapshot(SnapshotRequest request) {
        snapshotRequest.set(request);
    }

    /** How many entries a snapshot has replaced that Ratis does not know of yet. */
    long unreportedEntries() {
        return saver.index() - reportedIndex;
    }

    /** Whether a snapshot is being written. */
    boolean saving() {
        return saver.saving();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId in, RaftPeerId leader) {
        replica.meters().leaderChanged();
        LeaderLog.elected(group, leader, getServer().join(), in, getLastAppliedTermIndex());
        if (!leader.equals(in.getPeerId())) {
            replica.ledByOther();
        }
    }

    /** Called on the apply thread, right after Ratis has tried to save the configuration file. */
    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        try {
            if (!ReceivedConfiguration.isSaved(snapshots.logDirectory(), index)) {
                throw new IOException("the Raft configuration file was not saved");
            }
        } catch (IOException e) {
            configurationUnsaved = true;
            notifyLogFailed(e, null);
        }
    }

    @Override
    public void notifyLeaderReady() {
        replica.lead(state.logTimeMillis());
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        replica.follow();
    }

    @Override
    public void notifySnapshotInstalled(
            InstallSnapshotResult result, long installedIndex, RaftPeer peer) {
        LOG.debug("group {}: snapshot installation at {}: {}", group, peer, result);
    }

    /** Called before any caller learns that the entry was not written. */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
        PeerRpcType.logFailed(getServer().join(), getGroupId());
        fatal.accept(
                new StartupException(
                        StartupException.EXIT_DATA,
                        "the log of group "
                                + group
                                + " cannot be written ("
                                + RaftNode.rootMessage(cause)
                                + "); free space or repair the disk, then restart this node",
                        cause));
    }

    @Override
    public boolean isBusy() {
        return replica.isBusy();
    }
}
