package io.nextval.server.consensus.proposal;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.state.value.Answer;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of large commands that wait for the log at a time. The number of commands in a
 * log entry is limited, so this also limits the entry's size in bytes. Thread-safe.
 */
public final class LargeProposals {
    /**
     * Each has at most about 28 kB. With 1,000 other commands of 600 bytes they stay below 1 MB.
     */
    static final int WAITING_MAX = 12;

    /** The maximum size of a command that is not large and carries no key or chunk. */
    static final int USUAL_BYTES = 600;

    private final AtomicInteger waiting = new AtomicInteger();

    /** An upper bound on the bytes that a command takes in a log entry, unless it is large. */
    static int bytes(Command command) {
        Command plain = command instanceof CounterKeyCommand key ? key.command() : command;
        if (plain instanceof NumberForCommand number) {
            int chars = number.schema().length() + number.name().length() + number.key().length();
            return Math.max(USUAL_BYTES, 3 * chars + 32);
        } else if (plain instanceof ChunkCommand chunk) {
            return USUAL_BYTES + chunk.bytes().length;
        } else if (plain instanceof BarrierCommand barrier && barrier.positions() != null) {
            return USUAL_BYTES + BarrierCommand.bytes(barrier.positions());
        }
        return USUAL_BYTES;
    }

    /** Passes the proposal to the proposer, or refuses it if too many large ones are waiting. */
    public void offer(Proposal proposal, Proposer proposer) {
        if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet();
            proposal.overloaded();
        } else {
            proposer.offer(new Counted(proposal));
        }
    }

    private final class Counted implements Proposal {
        private final Proposal proposal;

        Counted(Proposal proposal) {
            this.proposal = proposal;
        }

        @Override
        public Command command() {
            return proposal.command();
        }

        @Override
        public void inEntry(EntryTimes entry) {
            proposal.inEntry(entry);
        }

        @Override
        public void applied(Answer answer) {
            waiting.decrementAndGet();
            proposal.applied(answer);
        }

        @Override
        public void notLeader() {
            waiting.decrementAndGet();
            proposal.notLeader();
        }

        @Override
        public void unknown() {
            waiting.decrementAndGet();
            proposal.unknown();
        }

        @Override
        public void overloaded() {
            waiting.decrementAndGet();
            proposal.overloaded();
        }
    }
}
