package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.proposal.LeaderBlocks;
import io.nextval.server.state.view.OrderedReader;

import java.util.Objects;

/** A replica as its {@link LeaderBlocks} see it. */
record BlockReplica(GroupReplica replica) implements LeaderBlocks.Replica {
    @Override
    public long term() {
        return replica.term();
    }

    @Override
    public long appliedTerm() {
        return Objects.requireNonNull(replica.machine()).getLastAppliedTermIndex().getTerm();
    }

    @Override
    public OrderedReader sequences() {
        return replica.state().ordered();
    }
}
