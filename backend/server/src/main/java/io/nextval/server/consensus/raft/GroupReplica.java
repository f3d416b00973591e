package io.nextval.server.consensus.raft;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.monitoring.instruments.GroupMeters;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.NotableSequences;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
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

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * This node's membership in one group: takes proposals while it leads, and says who leads
 * otherwise. Any thread may call it; nothing here blocks.
 */
public final class GroupReplica implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReplica.class);

    /** What is applied within a millisecond or so. */
    private static final long LAG_ENTRIES = 64;

    private final int group;
    private final RaftGroupId groupId;
    private volatile RaftServer.@Nullable Division division;
    private final ClientId proposerId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Map<Long, PendingBatch> pending = new ConcurrentHashMap<>();
    private final Proposer proposer;
    private final LargeProposals large = new LargeProposals();
    private final LeaderWaitQueue leaderWaitQueue = new LeaderWaitQueue(this::vacant);
    private final LinearizableReads reads;
    private final LeaderLink link;
    private final NotableSequenceScanner standouts = new NotableSequenceScanner(this);
    private final Supplier<Collection<RaftPeer>> nodes;
    private final GroupMeters meters;
    private final LogTimes times;
    private volatile @Nullable GroupStateMachine machine;
    private volatile long leadingSinceNanos;
    private volatile boolean handingOver;

    /**
     * @param nodes all nodes and where they are found now
     * @param peerCapabilities what is known of them, for all groups
     */
    GroupReplica(
            int group,
            RaftGroupId groupId,
            Supplier<Collection<RaftPeer>> nodes,
            PeerCapabilities peerCapabilities,
            ServerTls tls) {
        this.nodes = nodes;
        this.group = group;
        this.groupId = groupId;
        this.meters = new GroupMeters(group);
        this.times = new LogTimes(meters.syncs(), this::committed);
        this.proposer = new Proposer(this::onLoop, this::append);
        this.reads = new LinearizableReads(group, this::order);
        this.link =
                new LeaderLink(
                        group, peerCapabilities, peers -> PeerClient.ordering(groupId, peers, tls));
    }

    /** Number of the group: 0 is the catalog, 1 and up are sequencer groups. */
    public int group() {
        return group;
    }

    /** What this node counts of the group. */
    public GroupMeters meters() {
        return meters;
    }

    /** True while this node leads the group and has applied all of earlier terms: a belief. */
    public boolean leading() {
        return proposer.leading();
    }

    /** {@link System#nanoTime()} at which {@link #leading} last became true. */
    public long leadingSinceNanos() {
        return leadingSinceNanos;
    }

    /**
     * Where the group's log time stands by this node's clock, which says something only on a node
     * that leads the group or did. It never runs faster than real time: the package {@code
     * state.clients} says why that counts.
     */
    public long logTimeMillis() {
        return proposer.logTimeMillis();
    }

    /** Requests that wait for the log. */
    public int waiting() {
        return proposer.waiting();
    }

    /** Id of the node that leads as far as this one knows; empty if it knows of none. A hint. */
    public String leaderHint() {
        RaftServer.Division d = division;
        RaftPeerId known = d == null ? null : d.getInfo().getLeaderId();
        return known == null ? "" : PeerIds.node(known.toString());
    }

    /** Id of the node that leads and was heard of lately; empty if there is none. */
    public String leader() {
        RaftServer.Division d = division;
        return d == null ? "" : PeerIds.node(ObservedLeader.of(d));
    }

    /**
     * Whether this node has applied an entry of the present term: its leader has had a majority,
     * and this node has caught up.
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

    /** Takes a proposal; it is answered through its own callbacks, never by an exception. */
    public void propose(Proposal proposal) {
        if (LargeProposals.isLarge(proposal.command())) {
            large.offer(proposal, proposer);
        } else {
            proposer.offer(proposal);
        }
    }

    /**
     * Has a request that was refused for want of a leader wait for the next one.
     *
     * @param then called once, soon, on a thread that must not be blocked, leader or not
     * @return false if there is a leader as far as this node knows; then {@code then} is not called
     */
    public boolean awaitLeader(Runnable then) {
        return leaderWaitQueue.await(then);
    }

    /** Also while the lead passes from this node to another, or to this one. */
    private boolean vacant() {
        RaftServer.Division d = division;
        if (d == null || handingOver || proposer.leading()) {
            return handingOver;
        }
        RaftPeerId known = d.getInfo().getLeaderId();
        return known == null
                || known.equals(d.getId())
                || !PeerRpcType.leaderConnected(d.getRaftServer(), groupId);
    }

    /** Another node leads from here on. */
    void ledByOther() {
        try {
            onLoop(leaderWaitQueue::end); // Ratis holds its lock
        } catch (RejectedExecutionException e) {
            leaderWaitQueue.end(); // the node closes
        }
    }

    /** This node, which leads, begins to give the lead away, or has ended that. */
    void handingOver(boolean begun) {
        handingOver = begun;
        if (!begun) {
            leaderWaitQueue.end();
        }
    }

    /**
     * Has a command of a node itself applied, wherever the group's leader is; of those, only the
     * ones that {@link PeerRequests} lists are taken by a leader elsewhere. The future completes on
     * a thread that must not be blocked. It fails with {@link GroupUnavailableException} if it is
     * not known what became of the command; it may still be applied then.
     */
    public CompletableFuture<Answer> order(Command command) {
        if (proposer.leading()) {
            InternalProposal proposal = new InternalProposal(group, command);
            proposer.offer(proposal);
            return proposal.answer();
        }
        RaftServer.Division d = division;
        return d == null
                ? CompletableFuture.failedFuture(
                        new GroupUnavailableException(group, "does not exist on this node yet"))
                : link.send(command, voters());
    }

    /** Those that vote, and where they are found. */
    private Collection<RaftPeer> voters() {
        Set<String> voting = Set.copyOf(peers().voters());
        return nodes.get().stream().filter(p -> voting.contains(p.getId().toString())).toList();
    }

    private Collection<RaftPeer> votersAndLearners() {
        GroupPeers all = peers();
        return nodes.get().stream().filter(p -> all.has(p.getId().toString())).toList();
    }

    /**
     * Whether every member reads such a command, see {@link FeatureGate}. One that removes a node
     * is none of that node's business, which may be dead.
     */
    public CompletableFuture<Boolean> allRead(Command command) {
        RaftServer.Division d = division;
        FeatureGate kind = FeatureGate.of(command);
        if (d == null || kind == null || kind.isIn(state())) {
            return CompletableFuture.completedFuture(d != null);
        } else if (kind == FeatureGate.STAMPS) {
            return allReadStamps(d);
        } else if (kind == FeatureGate.KEYS) {
            // So that the first accounts of a new cluster have their times.
            return allReadStamps(d)
                    .thenCompose(
                            yes ->
                                    yes
                                            ? CompletableFuture.completedFuture(true)
                                            : link.allRead(kind, voters(), d.getId()));
        }
        Command asked = command instanceof Command.As as ? as.command() : command;
        String leaving = asked instanceof Command.RemoveNode remove ? remove.node() : "";
        // Learners apply the log too, and one of an older version would reject this value.
        List<RaftPeer> staying =
                (kind == FeatureGate.REPLICAS ? votersAndLearners() : voters())
                        .stream()
                                .filter(p -> !PeerIds.node(p.getId().toString()).equals(leaving))
                                .toList();
        return link.allRead(kind, staying, d.getId());
    }

    private CompletableFuture<Boolean> allReadStamps(RaftServer.Division d) {
        return link.allRead(FeatureGate.STAMPS, votersAndLearners(), d.getId())
                .thenApply(
                        yes -> {
                            if (yes) {
                                proposer.stamp();
                            }
                            return yes;
                        });
    }

    /**
     * Finds out what all members read while they live: one that is dead when a command of a new
     * kind comes cannot say it any more. Asks only those of which it is not known.
     */
    public void learnWhatAllRead() {
        RaftServer.Division d = division;
        CompletableFuture<Boolean> known = CompletableFuture.completedFuture(d != null);
        for (FeatureGate kind : FeatureGate.values()) {
            known =
                    known.thenCompose(
                            yes ->
                                    yes && d != null
                                            ? link.allRead(kind, voters(), d.getId())
                                            : CompletableFuture.completedFuture(false));
        }
    }

    /** The replicated state as this node has applied it so far; empty before the group is open. */
    public GroupState state() {
        GroupStateMachine opened = machine;
        return opened == null ? GroupState.empty(group) : opened.state();
    }

    /**
     * Reads this node's copy of the state, linearizably: it reflects whatever was acknowledged
     * anywhere in the cluster before this call. The future fails with {@link
     * GroupUnavailableException} if the group gives no answer within 5 seconds.
     *
     * @param reader runs on the thread that applies the log, so it must be quick, and what it
     *     returns must not be the state itself
     */
    public <T> CompletableFuture<T> read(Function<GroupState, T> reader) {
        RaftServer.Division d = division;
        if (d != null && !leading() && PeerRpcType.disk(d.getRaftServer()).stalled()) {
            return CompletableFuture.failedFuture(
                    new GroupUnavailableException(
                            group, "is unavailable on this node: an fsync is overdue"));
        }
        return reads.read(reader);
    }

    /**
     * Reads this node's copy of the state as it is, however old: for a group that has no leader.
     *
     * @param reader holds up the log if entries come; what it returns must not be the state itself
     */
    public <T> T lastKnown(Function<GroupState, T> reader) {
        GroupStateMachine opened = machine;
        return opened == null ? reader.apply(GroupState.empty(group)) : opened.look(reader);
    }

    /**
     * The ten busiest and the ten fullest sequences of the group, while this node leads it; none
     * otherwise. Some seconds old. The first call takes some milliseconds, for a million sequences
     * a tenth of a second, in which the log goes on: not for an event loop.
     */
    public NotableSequences notableSequences() {
        return leading() ? standouts.look() : NotableSequences.NONE;
    }

    /** True once the state was loaded. */
    public boolean open() {
        return machine != null;
    }

    /**
     * Who is in the group, by the names of {@link PeerIds}; nobody while it does not exist here.
     */
    public GroupPeers peers() {
        RaftServer.Division d = division;
        return d == null ? GroupPeers.NONE : GroupPeers.of(d);
    }

    /** Ids of the nodes that vote, sorted; empty while the group does not exist here. */
    public List<String> members() {
        RaftServer.Division d = division;
        return d == null ? List.of() : nodes(GroupPeers.voters(d));
    }

    /** Ids of the nodes that get the log and do not vote, sorted. */
    public List<String> learners() {
        return nodes(peers().learners());
    }

    private static List<String> nodes(List<String> peers) {
        return peers.stream().map(PeerIds::node).sorted().toList();
    }

    /**
     * Ids of the nodes, members and learners, that were heard of lately, this one included; null
     * unless this node leads the group.
     */
    public @Nullable Set<String> heard() {
        RaftServer.Division d = division;
        return d == null || !d.getInfo().isLeader() ? null : ObservedLeader.heardBy(d);
    }

    /**
     * How many entries of the log a node has not seen committed yet, as far as this one knows; -1
     * if it knows nothing of that node.
     */
    public long behind(String node) {
        RaftServer.Division d = division;
        if (d == null) {
            return -1;
        }
        long committed = d.getRaftLog().getLastCommittedIndex();
        return d.getCommitInfos().stream()
                .filter(c -> PeerIds.node(c.getServer().getId().toStringUtf8()).equals(node))
                .mapToLong(c -> Math.max(0, committed - c.getCommitIndex()))
                .min()
                .orElse(-1);
    }

    /** Index of the last entry that this node knows to be committed; -1 before the group exists. */
    public long committed() {
        RaftServer.Division d = division;
        return d == null ? -1 : d.getRaftLog().getLastCommittedIndex();
    }

    /** The group's present term as this node knows it, 0 before the group exists. */
    public long term() {
        RaftServer.Division d = division;
        return d == null ? 0 : d.getInfo().getCurrentTerm();
    }

    /** Size of the log's files, 0 if they cannot be read. Looks into the directory. */
    public long logBytes() {
        RaftServer.Division d = division;
        return d == null
                ? 0
                : GroupDirectory.logBytes(d.getRaftStorage().getStorageDir().getCurrentDir());
    }

    /** When the entries of the log were on the disk, and committed. */
    LogTimes times() {
        return times;
    }

    RaftGroupId groupId() {
        return groupId;
    }

    @Nullable GroupStateMachine machine() {
        return machine;
    }

    /** The group is closed for a moment, see {@link RaftNode#reopen}. */
    void unbind() {
        division = null;
    }

    void bind(RaftServer.Division opened) {
        division = opened;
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

    /** On the applying thread: an entry is in the state. */
    void applied(Batch batch, GroupState state) {
        stampIfReadable(state);
        reads.applied(batch, state);
    }

    private void stampIfReadable(GroupState state) {
        if (FeatureGate.STAMPS.isIn(state)) {
            proposer.stamp();
        }
    }

    /** False if Ratis gave the group up, which nothing but a restart of the node mends. */
    boolean healthy() {
        RaftServer.Division d = division;
        if (d == null) {
            return true;
        }
        LifeCycle.State s = d.getInfo().getLifeCycleState();
        boolean ended = s == LifeCycle.State.EXCEPTION || s.isClosingOrClosed();
        // Asked last: another thread may be reopening the group, which lets go of it first.
        return !ended || demoted() || !d.equals(division);
    }

    /**
     * True if this node has no vote, and goes on as if it had one, or ended the group because it
     * has none: see {@link RaftNode#reopen}.
     */
    public boolean demoted() {
        RaftServer.Division d = division;
        if (d == null || d.getInfo().isLeader()) {
            return false;
        }
        GroupPeers now = peers();
        String self = d.getId().toString();
        boolean ended = d.getInfo().getLifeCycleState().isClosingOrClosed();
        return !now.voters().contains(self)
                && (ended
                        || (now.settled()
                                && now.learners().contains(self)
                                && !d.getInfo().isListener()));
    }

    void attach(GroupStateMachine opened) {
        machine = opened;
    }

    void lead(long stateTimeMillis) {
        LOG.info("group {}: became leader", group);
        leadingSinceNanos = System.nanoTime();
        stampIfReadable(state());
        proposer.lead(stateTimeMillis);
        leaderWaitQueue.end();
        followIfOvertaken();
    }

    /**
     * The lead is taken on the thread that applies the log and given up on another, which may have
     * called {@link #follow} before the first was done. Ratis changes the role before it does.
     */
    private void followIfOvertaken() {
        RaftServer.Division d = division;
        if (d != null && proposer.leading() && !d.getInfo().isLeader()) {
            follow();
        }
    }

    void follow() {
        LOG.info("group {}: no longer leader", group);
        proposer.follow();
    }

    /**
     * The batch that {@code request} carries, null if it is not this node's proposer that sent it.
     */
    @Nullable PendingBatch pendingBatch(RaftClientRequest request) {
        return request.getClientId().equals(proposerId)
                ? pending.remove(request.getCallId())
                : null;
    }

    /** A turn of the proposer: on the event loop that also sends the entries to the followers. */
    private void onLoop(Runnable turn) {
        RaftServer.Division d = division;
        if (d == null) {
            turn.run();
        } else {
            PeerRpcType.loop(d.getRaftServer()).execute(turn);
        }
    }

    /** In a turn of the proposer: hands an entry to Ratis. */
    private void append(byte[] entry, PendingBatch batch) {
        long callId = callIds.incrementAndGet();
        RaftServer.Division d = division;
        if (d == null) {
            batch.refused();
            return;
        }
        pending.put(callId, batch);
        meters.batches().add(batch.size());
        try {
            RaftClientRequest request =
                    RaftClientRequest.newBuilder()
                            .setClientId(proposerId)
                            .setServerId(d.getId())
                            .setGroupId(groupId)
                            .setCallId(callId)
                            .setMessage(PeerRequests.message(entry))
                            .setType(RaftClientRequest.writeRequestType())
                            .build();
            CompletableFuture<RaftClientReply> reply =
                    ((RaftClientAsynchronousProtocol) d).submitClientRequestAsync(request);
            var unused =
                    reply.whenComplete(
                            (r, e) -> {
                                if (e != null || !r.isSuccess()) {
                                    failed(callId, batch);
                                }
                            });
        } catch (IOException | RuntimeException e) {
            LOG.debug("group {}: cannot append an entry to the log", group, e);
            failed(callId, batch);
        }
    }

    /**
     * A leader that steps down says of all entries under way that it does not lead, and those in
     * its log may still be committed. Only what {@link #pendingBatch} was never asked for is
     * certainly not there.
     */
    private void failed(long callId, PendingBatch batch) {
        if (pending.remove(callId) == null) {
            long now = System.nanoTime();
            batch.times().left(times.onDisk(batch.index(), now), now);
            batch.lost();
        } else {
            batch.refused();
        }
    }

    @Override
    public void close() {
        proposer.close();
        link.close();
    }
}
