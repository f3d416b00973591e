package io.nextval.server.consensus.raft;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.monitoring.instruments.EntryTimes;
import io.nextval.server.state.Answer;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets only a few commands that may be large wait for the log at a time, so that an entry, which is
 * bounded in its number of commands, is bounded in bytes as well. Any thread.
 */
final class LargeProposals {
    /** At most some 28 kB each; with a thousand others of some 600 bytes they stay below 1 MB. */
    static final int WAITING_MAX = 12;

    /** What a command has at most that is neither large nor has a text of its own. */
    static final int USUAL_BYTES = 600;

    private final AtomicInteger waiting = new AtomicInteger();

    /** How much of an entry a command takes at most, large ones aside. */
    static int bytes(Command command) {
        Command plain = command instanceof CounterKeyCommand key ? key.command() : command;
        if (plain instanceof NumberForCommand number) {
            int chars = number.schema().length() + number.name().length() + number.key().length();
            return Math.max(USUAL_BYTES, 3 * chars + 32);
        } else if (plain instanceof ChunkCommand chunk) {
            return USUAL_BYTES + chunk.bytes().length;
        }
        return USUAL_BYTES;
    }

    /** Offers it to the proposer, or refuses it. */
    void offer(Proposal proposal, Proposer proposer) {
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
