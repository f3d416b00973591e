package io.nextval.server.consensus.proposal;

import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.threads.DeferredWakeUps;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The proposals in one log entry, kept on the proposing node until it reports their outcome. */
public final class PendingBatch {
    private final Proposer proposer;
    private final List<Proposal> proposals;
    private final long term;
    private final AtomicBoolean hasOutcome = new AtomicBoolean();
    private final EntryTimes times = new EntryTimes(System.nanoTime());
    private volatile @Nullable TransactionContext transaction;

    PendingBatch(Proposer proposer, List<Proposal> proposals, long term) {
        this.term = term;
        this.proposer = proposer;
        this.proposals = proposals;
    }

    public int size() {
        return proposals.size();
    }

    /** Whether the entry may enter the log in this term; see {@link LeaderBlocks.Entry}. */
    public boolean mayBeAppendedIn(long currentTerm) {
        return term == 0 || term == currentTerm;
    }

    public EntryTimes times() {
        return times;
    }

    /** Records the Ratis transaction that appends the entry to the log. */
    public void begun(TransactionContext in) {
        transaction = in;
    }

    /** The entry's log index; -1 if it is not known to have one. */
    public long index() {
        TransactionContext in = transaction;
        LogEntryProto entry = in == null ? null : in.getLogEntry();
        return entry == null ? -1 : entry.getIndex();
    }

    /** The entry was applied on this node; answers are in the order of the commands. */
    public void applied(List<Answer> answers) {
        if (claimOutcome()) {
            proposer.batchEnded();
            boolean began = DeferredWakeUps.begin();
            try {
                for (int i = 0; i < proposals.size(); i++) {
                    Proposal proposal = proposals.get(i);
                    proposal.inEntry(times);
                    proposal.applied(answers.get(i));
                }
            } finally {
                if (began) {
                    DeferredWakeUps.end();
                }
            }
        }
    }

    /** Reports that the entry was not appended to the log. */
    public void refused() {
        if (claimOutcome()) {
            proposer.batchEnded();
            proposals.forEach(Proposal::notLeader);
        }
    }

    /** Reports that the entry may be in the log, but that this node will not learn its outcome. */
    public void lost() {
        if (claimOutcome()) {
            proposer.batchEnded();
            for (Proposal proposal : proposals) {
                proposal.inEntry(times);
                proposal.unknown();
            }
        }
    }

    /** Returns true only for the first caller, which then reports the outcome. */
    private boolean claimOutcome() {
        return hasOutcome.compareAndSet(false, true);
    }
}
