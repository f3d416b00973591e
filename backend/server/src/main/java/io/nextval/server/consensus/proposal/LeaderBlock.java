package io.nextval.server.consensus.proposal;

import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.OrderedSequence;

import org.jspecify.annotations.Nullable;

/**
 * The values that one log entry has given to the leader of its term. They end at the sequence's
 * replicated position. A block only shrinks, so a closed one never reopens. Thread-safe.
 */
final class LeaderBlock {
    private final long sequenceId;
    private final long term;
    private final long epoch;
    private final long end;
    private final long increment;
    private final Access access;
    private volatile long left;

    /**
     * The applying thread only.
     *
     * @param sequence as the entry has left it
     * @param term the term of that entry
     */
    LeaderBlock(OrderedSequence sequence, Answer.Granted values, long term) {
        this.sequenceId = sequence.id();
        this.term = term;
        this.epoch = sequence.epoch();
        this.increment = values.increment();
        this.end = values.first() + (values.count() - 1) * increment;
        this.access = sequence.access();
        this.left = values.count();
    }

    long term() {
        return term;
    }

    long left() {
        return left;
    }

    /**
     * Issues the next values; null if the draw must go through the log, which reports all errors.
     *
     * @param confirmedTerm the term that a majority has confirmed since the call began
     */
    synchronized Answer.@Nullable Granted issue(long confirmedTerm, long count, Caller caller) {
        if (confirmedTerm != term
                || count < 1
                || count > left
                || !caller.may(Privileges.USAGE | Privileges.UPDATE, access)) {
            return null;
        }
        long first = end - (left - 1) * increment;
        left -= count;
        return new Answer.Granted(sequenceId, first, count, increment, null);
    }

    /** Ends the block, and returns the command that gives its rest back; null if it has none. */
    synchronized @Nullable ReturnBlockCommand close() {
        long unused = left;
        left = 0;
        return unused == 0 ? null : new ReturnBlockCommand(sequenceId, epoch, end, unused);
    }
}
