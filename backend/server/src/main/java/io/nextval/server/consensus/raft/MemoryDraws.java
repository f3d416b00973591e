package io.nextval.server.consensus.raft;

import io.netty.channel.EventLoop;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.consensus.proposal.InternalProposal;
import io.nextval.server.consensus.proposal.LeaderBlocks;
import io.nextval.server.consensus.proposal.LeaderSequence;
import io.nextval.server.consensus.proposal.Proposal;
import io.nextval.server.consensus.proposal.Proposer;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.replication.TermCheck;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Caller;
import io.nextval.server.threads.EventLoops;
import io.nextval.server.threads.Periodic;

import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Serves the draws of a group's ordered sequences from its {@link LeaderBlocks}, each after a
 * {@link TermCheck}. The check comes first, so a draw that memory does not serve has consumed
 * nothing, and continues to the log with its request id. Thread-safe; never blocks.
 */
public final class MemoryDraws {
    /** A block is returned after one to two such periods without a draw. */
    private static final long IDLE_MILLIS = 10_000;

    /** A draw that has missed this many blocks goes through the log, so that it cannot starve. */
    private static final int WAITS_MAX = 2;

    private final GroupReplica replica;
    private final Proposer proposer;
    private final LeaderBlocks blocks;
    private final Map<EventLoop, TermCheck> checks = new ConcurrentHashMap<>();

    MemoryDraws(GroupReplica replica, Proposer proposer) {
        this.proposer = proposer;
        this.replica = replica;
        this.blocks = proposer.blocks();
    }

    /** Begins to return the blocks of idle sequences. */
    void start(RaftServer.Division division) {
        Periodic.withDelay(
                PeerRpcType.loop(division.getRaftServer()),
                "return of idle blocks",
                IDLE_MILLIS,
                IDLE_MILLIS,
                this::returnIdleBlocks);
    }

    private void returnIdleBlocks() {
        for (BarrierCommand barrier : blocks.sweep()) {
            var unused = proposeIfLeading(barrier); // the next sweep repeats a lost one
        }
    }

    private CompletableFuture<Answer> proposeIfLeading(BarrierCommand barrier) {
        InternalProposal proposal = new InternalProposal(replica.group(), barrier);
        replica.propose(proposal);
        return proposal.answer();
    }

    /** See {@link GroupReplica#draw}. */
    void draw(Proposal proposal) {
        LeaderSequence source = blocks.source(proposal.command());
        TermCheck check = source == null ? null : check();
        if (source == null || check == null) {
            replica.propose(proposal);
        } else {
            new Draw(proposal, source, check).run();
        }
    }

    /** Whether a block of this sequence has this many values, for now. */
    public boolean has(long sequenceId, long count) {
        LeaderSequence source = blocks.source(sequenceId);
        return source != null && source.has(count);
    }

    /**
     * Tries to serve a draw that has no request id. Returns false if this node does not serve its
     * sequence.
     *
     * @param wanted whether the caller still waits, which is asked just before values are issued
     * @param then gets the values on the caller's event loop, or null if nothing was drawn
     */
    public boolean tryDraw(
            long sequenceId,
            long count,
            Caller caller,
            BooleanSupplier wanted,
            Consumer<Answer.@Nullable Granted> then) {
        LeaderSequence source = blocks.source(sequenceId);
        TermCheck check = source == null ? null : check();
        if (source == null || check == null) {
            return false;
        }
        check.add(
                term ->
                        then.accept(
                                wanted.getAsBoolean() ? issue(source, term, count, caller) : null));
        return true;
    }

    /** The check of this thread's event loop, or else of the Raft port's; null on a follower. */
    private @Nullable TermCheck check() {
        RaftServer.Division division = replica.division();
        if (division == null || !serves()) {
            return null;
        }
        EventLoop own = EventLoops.current();
        EventLoop loop = own == null ? PeerRpcType.loop(division.getRaftServer()) : own;
        TermCheck known = checks.get(loop);
        return known != null
                ? known
                : checks.computeIfAbsent(loop, on -> new TermCheck(division, this::serves, on));
    }

    private boolean serves() {
        return replica.leading() && !replica.diverges();
    }

    private Answer.@Nullable Granted issue(
            LeaderSequence source, long confirmedTerm, long count, Caller caller) {
        Answer.Granted values = source.issue(confirmedTerm, count, caller);
        if (values != null) {
            replica.meters().servedFromBlock(count);
        }
        return values;
    }

    /** How many draws from memory the takes of an entry report. */
    static int reportedBy(Batch batch) {
        int calls = 0;
        for (Command command : batch.commands()) {
            calls += command instanceof TakeBlockCommand take ? take.calls() : 0;
        }
        return calls;
    }

    /** How many blocks this node holds as the leader. */
    public int openBlocks() {
        return replica.leading() ? blocks.open() : 0;
    }

    /**
     * Returns this leader's blocks, and takes none until {@link #resume}. The future completes when
     * the returns are applied, and fails if they may be lost.
     */
    CompletableFuture<?> suspend() {
        return blocks.suspend()
                ? proposeIfLeading(new BarrierCommand(0, 0))
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Lets the entries in flight end, and forms none until {@link #resume}. Otherwise a transfer
     * would leave draws in doubt, and the next leader could serve their retries from its block.
     */
    CompletableFuture<?> drain() {
        return replica.state().ordered().exists()
                ? proposer.drain()
                : CompletableFuture.completedFuture(null);
    }

    void resume() {
        proposer.resume();
        blocks.resume();
    }

    /**
     * Prepares this node's stop: it takes no further block, and the group's leader returns those
     * that it has. A follower asks for that too, because the group may lose its quorum with it.
     */
    CompletableFuture<?> stop() {
        boolean unused = blocks.suspend();
        // The barrier also follows a return that is in flight.
        return replica.state().ordered().exists()
                        && (replica.leading() || !replica.leader().isEmpty())
                ? replica.submit(new BarrierCommand(0, 0))
                : CompletableFuture.completedFuture(null);
    }

    /** A draw with a request id. One thread at a time moves it on. */
    private final class Draw implements Runnable, LongConsumer {
        private static final long UNCHECKED = 0;

        private final Proposal proposal;
        private final LeaderSequence source;
        private final TermCheck check;
        private final long count;

        /** A confirmed term stays valid for this call, also for a later block of that term. */
        private long confirmedTerm = UNCHECKED;

        private int waits;

        Draw(Proposal proposal, LeaderSequence source, TermCheck check) {
            this.proposal = proposal;
            this.source = source;
            this.check = check;
            this.count = LeaderBlocks.demand(proposal.command());
        }

        @Override
        public void run() {
            if (confirmedTerm == UNCHECKED && source.has(count)) {
                check.add(this);
                return;
            }
            Answer.Granted values =
                    confirmedTerm == UNCHECKED || !serves()
                            ? null
                            : issue(source, confirmedTerm, count, caller());
            if (values != null) {
                proposal.served(values);
            } else if (waits++ >= WAITS_MAX || !source.isTaking()) {
                replica.propose(proposal);
            } else if (!blocks.await(source, this)) {
                run(); // the take has just ended, or too many draws are waiting
            }
        }

        private Caller caller() {
            return proposal.command() instanceof AsUserCommand as ? Caller.of(as) : Caller.ANYBODY;
        }

        @Override
        public void accept(long term) {
            if (term == TermCheck.FAILED) {
                replica.propose(proposal);
            } else {
                confirmedTerm = term;
                run();
            }
        }
    }
}
