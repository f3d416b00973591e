package io.nextval.server.consensus.proposal;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.OrderedReader;

/** The state of a leader that stays in its first term. */
record AppliedState(GroupState state) implements LeaderBlocks.Replica {
    @Override
    public long term() {
        return 1;
    }

    @Override
    public long appliedTerm() {
        return 1;
    }

    @Override
    public OrderedReader sequences() {
        return state.ordered();
    }
}
