package io.nextval.server.consensus.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.OrderedReader;
import io.nextval.sql.model.DataType;
import io.nextval.wire.Ticket;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * A real proposer and a real state, with a log whose entries the test commits or loses. Everything
 * runs on the test's thread, and every term check confirms the current term.
 */
final class ScriptedLeader implements LeaderBlocks.Replica {
    private record Entry(Batch batch, PendingBatch pending) {}

    private final GroupState state = Requests.readyGroup();
    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final Queue<Entry> log = new ArrayDeque<>();
    private final Proposer proposer = new Proposer(turns::add, this::append, this);
    private long term = 1;
    private long calls;
    private int entryBytesMax;

    ScriptedLeader() {
        Requests.one(state, new RememberDropsCommand());
        Requests.one(state, new SetClusterVersionCommand(ClusterVersion.V0_10));
        proposer.lead(0);
    }

    private void append(byte[] entry, PendingBatch pending) {
        entryBytesMax = Math.max(entryBytesMax, entry.length);
        log.add(new Entry(BatchCodec.decode(ByteBuffer.wrap(entry)), pending));
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long appliedTerm() {
        return term;
    }

    @Override
    public OrderedReader sequences() {
        return state.ordered();
    }

    LeaderBlocks blocks() {
        return proposer.blocks();
    }

    int entryBytesMax() {
        return entryBytesMax;
    }

    /** A new request id, which acknowledges all earlier ones. */
    Ticket ticket() {
        calls++;
        return new Ticket(Requests.call(calls).registration(), calls, calls);
    }

    /** {@code CREATE SEQUENCE name CACHE cache ORDER}. */
    void create(String name, long cache) {
        var definition =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Requests.MAX, false, cache, true);
        assertThat(run(Requests.createSequence(ticket(), name, definition)))
                .isInstanceOf(Answer.Done.class);
    }

    /** Queues a command. It is in an entry after the next {@link #formEntries}. */
    CompletableFuture<Answer> offer(Command command) {
        InternalProposal proposal = new InternalProposal(1, command);
        proposer.offer(proposal);
        return proposal.answer();
    }

    /** Lets the proposer form the entries that it may form now. */
    void formEntries() {
        while (!turns.isEmpty()) {
            turns.remove().run();
        }
    }

    /** Commits and applies the oldest entry, unless it may not be appended in this term. */
    void commit() {
        formEntries();
        Entry entry = log.remove();
        if (entry.pending().mayBeAppendedIn(term)) {
            List<Answer> answers = state.apply(entry.batch());
            blocks().applied(entry.batch().commands(), answers);
            entry.pending().applied(answers);
        } else {
            entry.pending().refused();
        }
    }

    void commitAll() {
        for (formEntries(); !log.isEmpty(); formEntries()) {
            commit();
        }
    }

    /** Puts a command through the log. */
    Answer run(Command command) {
        CompletableFuture<Answer> answer = offer(command);
        commitAll();
        return requireNonNull(answer.getNow(null), "the command was not answered");
    }

    /**
     * Ends this node's term, so that it never learns the outcome of its entries in flight.
     *
     * @param committed whether the next leader has those entries
     */
    void depose(boolean committed) {
        proposer.follow();
        term++;
        while (!log.isEmpty()) {
            Entry entry = log.remove();
            if (committed) {
                state.apply(entry.batch());
            }
            entry.pending().lost();
        }
    }

    /** Applies a draw that another leader has committed, and returns its values. */
    Answer.Granted drawAtSuccessor(String name, long count) {
        return (Answer.Granted) Requests.one(state, Requests.next(ticket(), name, count));
    }

    /** Makes this node the leader of a later term. */
    void reelect() {
        term++;
        proposer.lead(state.logTimeMillis());
    }

    /** Serves a draw from the block if that is possible, and otherwise queues it for the log. */
    CompletableFuture<Answer> draw(Command draw, Caller caller) {
        LeaderSequence source = blocks().source(draw);
        Answer values =
                source == null ? null : source.issue(term, LeaderBlocks.demand(draw), caller);
        return values == null ? offer(draw) : CompletableFuture.completedFuture(values);
    }

    CompletableFuture<Answer> draw(String name) {
        return draw(Requests.next(ticket(), name, 1), Caller.ANYBODY);
    }

    /** Draws a number, and commits all entries. */
    long next(String name) {
        CompletableFuture<Answer> answer = draw(name);
        commitAll();
        return number(answer);
    }

    static long number(CompletableFuture<Answer> draw) {
        assertThat(draw.getNow(null)).isInstanceOf(Answer.Granted.class);
        return ((Answer.Granted) draw.join()).first();
    }

    /** The replicated position, which a read would show now. */
    long lastValue(String name) {
        return requireNonNull(state.sequenceInfo("public", name)).lastValue();
    }

    /** The position that a follower shows once it has applied the entries in flight. */
    long lastValueOnAFasterFollower(String name) {
        GroupState follower = GroupState.restore(state.snapshot());
        log.forEach(entry -> follower.apply(entry.batch()));
        return requireNonNull(follower.sequenceInfo("public", name)).lastValue();
    }
}
