package io.nextval.server.consensus.proposal;

import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.OrderedSequence;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An ordered sequence that is in use on this leader: its current block, and the size of its next.
 * The public methods are thread-safe; the others need the lock of {@link LeaderBlocks}.
 */
public final class LeaderSequence {
    /** The first block's size. PostgreSQL also loses up to this many values in a crash. */
    static final long SIZE_MIN = 32;

    /** A block that is used up within this time is followed by one of twice the size. */
    static final long GROWTH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** An id never gets another name: a rename gives the sequence a new id. */
    final long id;

    final Target name;

    /** The draws that wait for the block that is being taken; null while none is. */
    private volatile @Nullable List<Runnable> awaiting;

    private volatile @Nullable LeaderBlock block;
    private long openedNanos;
    private long size = SIZE_MIN;

    /** The most values that the state machine would give as one block. */
    private long sizeMax;

    /** The draws that blocks have served since the last take. Unsynchronized: it is only a load. */
    private int calls;

    /** Whether a draw has come since the last search for idle sequences. */
    private volatile boolean used = true;

    LeaderSequence(OrderedSequence sequence) {
        this.id = sequence.id();
        this.name = sequence.name();
        this.sizeMax = sequence.blockMax();
    }

    /** Whether the block has this many values, for now. */
    public boolean has(long count) {
        LeaderBlock current = block;
        return current != null && count >= 1 && count <= current.left();
    }

    /** See {@link LeaderBlock#issue}. */
    public Answer.@Nullable Granted issue(long confirmedTerm, long count, Caller caller) {
        if (!used) {
            used = true;
        }
        LeaderBlock current = block;
        Answer.Granted values =
                current == null ? null : current.issue(confirmedTerm, count, caller);
        calls += values == null ? 0 : 1;
        return values;
    }

    /** Whether an entry that takes a block is in flight. */
    public boolean isTaking() {
        return awaiting != null;
    }

    /** Notes a draw that the log has served. */
    void drew(OrderedSequence sequence) {
        used = true;
        sizeMax = sequence.blockMax();
    }

    /** Whether no draw has come since the last call. */
    boolean wasIdle() {
        boolean idle = !used;
        used = false;
        return idle;
    }

    /** Whether blocks can serve draws of this many values. */
    boolean suits(long count) {
        return count >= 1 && count <= sizeMax;
    }

    /** Whether values are left that the leader of this term must return. */
    boolean isOpen(long term) {
        LeaderBlock current = block;
        return current != null && current.term() == term && current.left() > 0;
    }

    /**
     * Closes the block. Returns the command that gives its rest back; null if it has none, or is of
     * another term. In that case the next leader has continued after it.
     *
     * @param demand the most values that one draw of the next entry wants; 0 if there is none
     */
    @Nullable ReturnBlockCommand close(long term, long demand, long nowNanos) {
        LeaderBlock closing = block;
        if (closing == null) {
            return null;
        }
        ReturnBlockCommand rest = closing.close();
        block = null;
        if (rest != null && demand <= rest.unused()) {
            size = Math.max(SIZE_MIN, size / 2);
        } else if (nowNanos - openedNanos < GROWTH_NANOS) {
            size = Math.max(SIZE_MIN, Math.min(2 * size, sizeMax));
        }
        return closing.term() == term ? rest : null;
    }

    /** Begins to take the next block. The current one must be closed. */
    TakeBlockCommand take() {
        awaiting = new ArrayList<>();
        TakeBlockCommand take = new TakeBlockCommand(id, size, calls);
        calls = 0;
        return take;
    }

    /** Queues a draw until the take has ended; false if none is in flight. */
    boolean await(Runnable draw) {
        List<Runnable> draws = awaiting;
        return draws != null && draws.add(draw);
    }

    /** Ends the take, with its block if it has given one. Returns the draws that have waited. */
    List<Runnable> taken(@Nullable LeaderBlock opened, long nowNanos) {
        List<Runnable> draws = awaiting;
        block = opened;
        sizeMax = opened == null ? 0 : sizeMax; // until a draw shows that it is still ordered
        openedNanos = nowNanos;
        awaiting = null;
        return draws == null ? List.of() : draws;
    }
}
