package io.nextval.server.consensus.replication;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A minimal state machine, which records only the last applied entry. */
public final class EntryCount extends BaseStateMachine {
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final CompletableFuture<Void> disk;
    private volatile Runnable afterReload = () -> {};
    private volatile Runnable beforeAppend = () -> {};
    private volatile Runnable beforeSnapshotLookup = () -> {};
    private volatile Runnable leaderChanged = () -> {};

    EntryCount() {
        this(CompletableFuture.completedFuture(null));
    }

    /** Creates a state machine whose log completes no fsync until {@code disk} completes. */
    public EntryCount(CompletableFuture<Void> disk) {
        this.disk = disk;
    }

    /** Sets what happens when a leader is known. A new leader runs it before it sends anything. */
    EntryCount onLeaderChange(Runnable action) {
        leaderChanged = action;
        return this;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        leaderChanged.run();
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return disk;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, groupId, raftStorage);
        getLifeCycle().startAndTransition(() -> storage.init(raftStorage));
    }

    /** Runs on the apply thread, after an installed snapshot has been loaded. */
    void afterReload(Runnable action) {
        afterReload = action;
    }

    /** Runs on the thread that adds a leader's entry to the log, just before it does. */
    void beforeAppend(Runnable action) {
        beforeAppend = action;
    }

    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        beforeAppend.run();
        return super.startTransaction(entry, role);
    }

    /** Runs whenever a thread asks for the latest snapshot, as an appender's does in each round. */
    void beforeSnapshotLookup(Runnable action) {
        beforeSnapshotLookup = action;
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        beforeSnapshotLookup.run();
        return super.getLatestSnapshot();
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        getLifeCycle()
                .startAndTransition(
                        () -> setLastAppliedTermIndex(storage.loadLatestSnapshot().getTermIndex()));
        afterReload.run();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        Files.writeString(file.toPath(), last.toString());
        FileInfo saved = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(saved, last));
        return last.getIndex();
    }
}
