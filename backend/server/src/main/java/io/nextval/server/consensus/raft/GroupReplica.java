package io.nextval.server.consensus.raft;

import io.nextval.server.command.Batch;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.peers.PeerVersions;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.proposal.InternalProposal;
import io.nextval.server.consensus.proposal.LargeProposals;
import io.nextval.server.consensus.proposal.PendingBatch;
import io.nextval.server.consensus.proposal.Proposal;
import io.nextval.server.consensus.proposal.Proposer;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.storage.DivergenceMark;
import io.nextval.server.consensus.storage.GroupDirectory;
import io.nextval.server.consensus.timing.LogTimes;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.NotableSequences;
import io.nextval.server.threads.WakingTask;

import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * This node's replica of one Raft group, as voter or learner. It accepts proposals while it is the
 * leader, forwards the node's own commands otherwise, and serves reads of the group's state.
 * Thread-safe; methods do not block unless they say so.
 */
public final class GroupReplica implements GroupLog, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReplica.class);

    /** The largest lag that counts as keeping up: about a millisecond of applying. */
    private static final long LAG_ENTRIES = 64;

    private final int group;
    private final Set<WakingTask> watchers = new CopyOnWriteArraySet<>();
    private final RaftGroupId groupId;
    private volatile RaftServer.@Nullable Division division;
    private final EntrySubmitter entries;
    private final Proposer proposer;
    private final DivergenceMark divergence = new DivergenceMark();
    private final LargeProposals large = new LargeProposals();
    private final LeaderWaitQueue leaderWaitQueue = new LeaderWaitQueue(this::leaderless);
    private final ReplicaReads reads;
    private final MemoryDraws memoryDraws;
    private final LeaderLink link;
    private final NotableSequenceScanner notableScanner = new NotableSequenceScanner(this);
    private final Supplier<Collection<RaftPeer>> nodes;
    private final PeerVersions versions;
    private final GroupMeters meters;
    private final LogTimes times;
    private volatile @Nullable GroupStateMachine machine;

    private volatile boolean transferringLeadership;

    /**
     * @param nodes all nodes with their current addresses
     * @param versions the versions of the other nodes
     */
    GroupReplica(
            int group,
            RaftGroupId groupId,
            Supplier<Collection<RaftPeer>> nodes,
            PeerVersions versions,
            ServerTls tls) {
        this.nodes = nodes;
        this.versions = versions;
        this.group = group;
        this.groupId = groupId;
        this.meters = new GroupMeters(group);
        this.times = new LogTimes(meters.syncs(), this::committed);
        this.entries = new EntrySubmitter(group, meters, times);
        this.proposer =
                new Proposer(
                        this::onLoop,
                        (entry, batch) -> entries.append(division, entry, batch),
                        new BlockReplica(this));
        this.memoryDraws = new MemoryDraws(this, proposer);
        this.reads = new ReplicaReads(this);
        this.link = new LeaderLink(group, peers -> PeerClient.ordering(groupId, peers, tls));
    }

    /** The group's number: 0 is the catalog, 1 and up are sequencer groups. */
    public int group() {
        return group;
    }

    /** This node's metrics for the group. */
    public GroupMeters meters() {
        return meters;
    }

    /** True while this node believes that it is the leader and has applied all earlier terms. */
    @Override
    public boolean leading() {
        return proposer.leading();
    }

    /**
     * The group's log time by this node's clock; meaningful only on a current or former leader. It
     * never runs faster than real time, for the reason given in the package {@code state.clients}.
     */
    public long logTimeMillis() {
        return proposer.logTimeMillis();
    }

    /** The number of requests queued for the log. */
    public int waiting() {
        return proposer.waiting();
    }

    /** The id of the last known leader, which may be outdated; empty if none is known. */
    public String leaderHint() {
        RaftServer.Division d = division;
        RaftPeerId known = d == null ? null : d.getInfo().getLeaderId();
        return known == null ? "" : PeerIds.node(known.toString());
    }

    /** The id of the leader if it was heard from recently; empty otherwise. */
    public String leader() {
        RaftServer.Division d = division;
        return d == null ? "" : PeerIds.node(ObservedLeader.of(d));
    }

    /**
     * Whether this node has applied an entry of the current term, which shows that the leader had a
     * quorum and that this node has caught up.
     */
    public boolean hasAppliedTerm() {
        RaftServer.Division d = division;
        GroupStateMachine opened = machine;
        TermIndex applied = opened == null ? null : opened.getLastAppliedTermIndex();
        return d != null && applied != null && applied.getTerm() == d.getInfo().getCurrentTerm();
    }

    /** Whether this node has applied nearly all that it knows to be committed. */
    public boolean keepsUp() {
        RaftServer.Division d = division;
        GroupStateMachine opened = machine;
        TermIndex applied = opened == null ? null : opened.getLastAppliedTermIndex();
        return d != null
                && applied != null
                && hasAppliedTerm()
                && applied.getIndex() >= d.getRaftLog().getLastCommittedIndex() - LAG_ENTRIES;
    }

    /** Whether this replica is known to differ from an agreeing majority of the voters. */
    public boolean diverges() {
        return divergence.isSet();
    }

    /** Marks this replica for good: it then serves no call and supplies no data. Blocks. */
    public void markAsDiffering() {
        divergence.set();
        followIfOvertaken();
    }

    DivergenceMark divergence() {
        return divergence;
    }

    /** Submits a proposal. Its callbacks report every outcome; this method does not throw. */
    public void propose(Proposal proposal) {
        if (proposal.command().isLarge()) {
            large.offer(proposal, proposer);
        } else {
            proposer.offer(proposal);
        }
    }

    /** As {@link #propose}, but serves a draw from the leader's block if that is possible. */
    public void draw(Proposal proposal) {
        memoryDraws.draw(proposal);
    }

    public MemoryDraws memoryDraws() {
        return memoryDraws;
    }

    /** See {@link Proposer#offerAdjacent}. */
    public void proposeAdjacent(List<? extends Proposal> proposals) {
        proposer.offerAdjacent(proposals);
    }

    /**
     * Queues a request that was refused because the group has no leader.
     *
     * @param then called once, when there is a leader or after a short timeout, on a thread that
     *     must not block
     * @return false if a leader is known or the queue is full; {@code then} is not called in that
     *     case
     */
    public boolean awaitLeader(Runnable then) {
        return leaderWaitQueue.await(then);
    }

    /** Whether the group has no usable leader, including during a transfer from or to this node. */
    private boolean leaderless() {
        RaftServer.Division d = division;
        if (d == null || transferringLeadership || proposer.leading()) {
            return transferringLeadership;
        }
        RaftPeerId known = d.getInfo().getLeaderId();
        return known == null
                || known.equals(d.getId())
                || !PeerRpcType.leaderConnected(d.getRaftServer(), groupId);
    }

    /** Called when another node has become the leader. */
    void ledByOther() {
        changed();
        try {
            onLoop(leaderWaitQueue::releaseAll); // Ratis holds its lock
        } catch (RejectedExecutionException e) {
            leaderWaitQueue.releaseAll(); // the node is closing
        }
    }

    /** Called when this node begins or ends a transfer of its leadership. */
    void transferringLeadership(boolean begun) {
        transferringLeadership = begun;
        if (!begun) {
            leaderWaitQueue.releaseAll();
        }
    }

    /**
     * Proposes one of the node's own commands, and forwards it if another node is the leader. A
     * remote leader accepts only the commands that {@code PeerRequests} lists. The future completes
     * on a thread that must not block. It fails with {@link GroupUnavailableException} if the
     * outcome is unknown; the command may then still be applied.
     */
    @Override
    public CompletableFuture<Answer> submit(Command command) {
        if (proposer.leading()) {
            InternalProposal proposal = new InternalProposal(group, command);
            proposer.offer(proposal);
            return proposal.answer();
        }
        RaftServer.Division d = division;
        return d == null
                ? CompletableFuture.failedFuture(
                        new GroupUnavailableException(group, "does not exist on this node yet"))
                : link.send(command, voters(), ObservedLeader.of(d));
    }

    /** The voters with their addresses. */
    private Collection<RaftPeer> voters() {
        Set<String> voting = Set.copyOf(peers().voters());
        return nodes.get().stream().filter(p -> voting.contains(p.getId().toString())).toList();
    }

    /**
     * The nodes that may be unable to read the command, with their versions; empty if it may be
     * proposed. A node does not hold back its own removal, because it may be dead.
     */
    public Map<String, Integer> heldBackBy(Command command) {
        Feature feature = command.feature();
        if (state().knows(feature)) {
            return Map.of();
        } else if (versions.lacking(Feature.STAMPS).isEmpty()) {
            proposer.stamp(); // The command may need the wall-clock time.
        }
        Map<String, Integer> older = versions.lacking(feature);
        if (command.withoutUser() instanceof RemoveNodeCommand remove) {
            older.remove(remove.node());
        }
        return older;
    }

    /** Whether every node can read the command, see {@link #heldBackBy}. */
    public boolean allSupport(Command command) {
        return heldBackBy(command).isEmpty();
    }

    /** The replicated state as this node has applied it so far; empty before the group is open. */
    @Override
    public GroupState state() {
        GroupStateMachine opened = machine;
        return opened == null ? GroupState.empty(group) : opened.state();
    }

    /**
     * Performs a linearizable read on this replica: it reflects everything that was acknowledged
     * anywhere in the cluster before this call. The future fails with {@link
     * GroupUnavailableException} if the group does not answer within 5 seconds, or if this replica
     * {@link #diverges}.
     *
     * @param reader runs on the thread that applies the log; must be fast, and must not return the
     *     state itself
     */
    @Override
    public <T> CompletableFuture<T> read(Function<GroupState, T> reader) {
        return reads.read(null, reader);
    }

    /**
     * As {@link #read(Function)}, which makes the leader return all its blocks. Here it returns
     * only those of the named sequences, so the reader must not use the position of any other.
     */
    public <T> CompletableFuture<T> read(
            Collection<SequenceName> positions, Function<GroupState, T> reader) {
        return reads.read(positions, reader);
    }

    /** As {@link #read}, at an entry at which every replica computes its {@link #exportDigest}. */
    @Override
    public <T> CompletableFuture<T> readForExport(Function<GroupState, T> reader) {
        return reads.readForExport(reader);
    }

    /** The hash of this replica's export at an entry; null if it has none, or none yet. */
    public @Nullable String exportDigest(long entry) {
        return reads.exportDigest(entry);
    }

    /**
     * As {@link #lastKnown}, for data that a client will see.
     *
     * @throws GroupUnavailableException if this replica {@link #diverges}
     */
    public <T> T readStale(Function<GroupState, T> reader) {
        return lastKnown(state -> reads.unlessMarked(reader, state));
    }

    /**
     * Reads this replica's state, which may be stale or marked as differing, for the node's own
     * use. Works without a leader.
     *
     * @param reader blocks the applying of entries while it runs; must not return the state itself
     */
    public <T> T lastKnown(Function<GroupState, T> reader) {
        GroupStateMachine opened = machine;
        return opened == null ? reader.apply(GroupState.empty(group)) : opened.look(reader);
    }

    /**
     * The ten busiest and the ten most exhausted sequences of the group; empty unless this node is
     * the leader. The result is cached for some seconds. A scan takes milliseconds, or 100 ms for a
     * million sequences, and does not block the log. Do not call this on an event loop.
     */
    public NotableSequences notableSequences() {
        return leading() ? notableScanner.latest() : NotableSequences.NONE;
    }

    /** True once the state was loaded. */
    public boolean open() {
        return machine != null;
    }

    /** The voters and learners by {@linkplain PeerIds peer id}; empty until the group exists. */
    public GroupPeers peers() {
        RaftServer.Division d = division;
        return d == null ? GroupPeers.NONE : GroupPeers.of(d);
    }

    /** The sorted node ids of the voters; empty until the group exists here. */
    public List<String> members() {
        return nodes(peers().voters());
    }

    /** The sorted node ids of the learners. */
    public List<String> learners() {
        return nodes(peers().learners());
    }

    private static List<String> nodes(List<String> peers) {
        return peers.stream().map(PeerIds::node).sorted().toList();
    }

    /**
     * The ids of the voters and learners that were heard from recently, including this node; null
     * unless this node is the leader.
     */
    public @Nullable Set<String> heard() {
        RaftServer.Division d = division;
        return d == null || !d.getInfo().isLeader() ? null : ObservedLeader.heardBy(d);
    }

    /** The ids of the nodes that follow this leader closely; empty unless this node leads. */
    public Set<String> following() {
        RaftServer.Division d = division;
        return d == null ? Set.of() : FollowerProgress.following(d);
    }

    /** How far a node's commit index lags behind this node's; -1 if it is unknown. */
    public long behind(String node) {
        RaftServer.Division d = division;
        return d == null ? -1 : FollowerProgress.behind(d, node);
    }

    /** Index of the last entry that this node knows to be committed; -1 before the group exists. */
    public long committed() {
        RaftServer.Division d = division;
        return d == null ? -1 : d.getRaftLog().getLastCommittedIndex();
    }

    /** The current term as this node knows it; 0 before the group exists. */
    public long term() {
        RaftServer.Division d = division;
        return d == null ? 0 : d.getInfo().getCurrentTerm();
    }

    /** The size of the log's files; 0 if they cannot be read. Lists the directory. */
    public long logBytes() {
        RaftServer.Division d = division;
        return d == null
                ? 0
                : GroupDirectory.logBytes(d.getRaftStorage().getStorageDir().getCurrentDir());
    }

    /** The times at which entries were fsynced and committed. */
    LogTimes times() {
        return times;
    }

    boolean isBusy() {
        return proposer.isBusy(System.nanoTime());
    }

    RaftGroupId groupId() {
        return groupId;
    }

    @Nullable GroupStateMachine machine() {
        return machine;
    }

    void bind(RaftServer.Division opened) {
        division = opened;
        memoryDraws.start(opened);
        followIfOvertaken();
    }

    RaftServer.@Nullable Division division() {
        return division;
    }

    /** True if this node's log holds entries that its state does not reflect yet. */
    boolean unapplied() {
        RaftServer.Division d = division;
        GroupStateMachine opened = machine;
        if (d == null || opened == null) {
            return true;
        }
        TermIndex last = d.getRaftLog().getLastEntryTermIndex();
        TermIndex applied = opened.getLastAppliedTermIndex();
        return last != null && (applied == null || applied.getIndex() < last.getIndex());
    }

    /** Called by the applying thread after each entry. */
    void applied(Batch batch, GroupState state) {
        stampIfReadable(state);
        meters.applied(batch.commands().size() + MemoryDraws.reportedBy(batch));
        reads.applied(batch, state);
        changed();
    }

    /** Called by the applying thread after each entry that this node has proposed. */
    void appliedOwn(Batch batch, List<Answer> answers) {
        proposer.blocks().applied(batch.commands(), answers);
    }

    /** Wakes this task after each entry and change of the leader. A repeated call has no effect. */
    public void wakes(WakingTask task) {
        watchers.add(task);
    }

    private void changed() {
        watchers.forEach(WakingTask::wake);
    }

    void stampWith(InstantSource wallClock) {
        proposer.stampWith(wallClock);
    }

    private void stampIfReadable(GroupState state) {
        if (state.knows(Feature.STAMPS)) {
            proposer.stamp();
        }
    }

    /** False if Ratis has closed the group, which only a restart of the node repairs. */
    boolean healthy() {
        RaftServer.Division d = division;
        if (d == null) {
            return true;
        }
        LifeCycle.State s = d.getInfo().getLifeCycleState();
        return s != LifeCycle.State.EXCEPTION && !s.isClosingOrClosed();
    }

    void attach(GroupStateMachine opened) {
        machine = opened;
    }

    void lead(long stateTimeMillis) {
        if (diverges()) {
            return;
        }
        LOG.info("group {}: leading", group);

        stampIfReadable(state());
        proposer.lead(stateTimeMillis);
        if (group != GroupState.CATALOG_GROUP && nodes.get().size() == 1 && state().wantsCheck()) {
            // A single node waits for no peer, so no draw gets ahead of the check.
            var unused = submit(new CheckSequencesCommand());
        }
        leaderWaitQueue.releaseAll();
        followIfOvertaken();
        changed();
    }

    /**
     * Resolves a race: leadership is gained on the applying thread and lost on another, which may
     * call {@link #follow} before {@link #lead} has finished. Ratis changes the role before that
     * call.
     */
    private void followIfOvertaken() {
        RaftServer.Division d = division;
        if (d != null && proposer.leading() && (diverges() || !d.getInfo().isLeader())) {
            follow();
        }
    }

    void follow() {
        LOG.info("group {}: not leading any more", group);
        proposer.follow();
        changed();
    }

    /** The batch that {@code request} carries; null unless this node's proposer sent it. */
    @Nullable PendingBatch pendingBatch(RaftClientRequest request) {
        return entries.pendingBatch(request);
    }

    /** Runs a task of the proposer on the event loop that also sends entries to the followers. */
    private void onLoop(Runnable turn) {
        RaftServer.Division d = division;
        if (d == null) {
            turn.run();
        } else {
            PeerRpcType.loop(d.getRaftServer()).execute(turn);
        }
    }

    @Override
    public void close() {
        proposer.close();
        link.close();
    }
}
