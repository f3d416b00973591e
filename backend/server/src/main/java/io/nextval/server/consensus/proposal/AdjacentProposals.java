package io.nextval.server.consensus.proposal;

import io.nextval.server.command.Command;
import io.nextval.server.state.value.Answer;

import java.util.List;

/**
 * Proposals that wait in a {@link Proposer} as one, so that it refuses all of them, or puts them
 * next to each other into one log entry. From then on, each gets its own outcome.
 */
record AdjacentProposals(List<? extends Proposal> parts) implements Proposal {
    @Override
    public Command command() {
        throw new IllegalStateException("each part has its own command");
    }

    @Override
    public void applied(Answer answer) {
        throw new IllegalStateException("each part has its own answer");
    }

    @Override
    public void notLeader() {
        parts.forEach(Proposal::notLeader);
    }

    @Override
    public void unknown() {
        parts.forEach(Proposal::unknown);
    }

    @Override
    public void overloaded() {
        parts.forEach(Proposal::overloaded);
    }

    /** How many requests a waiting proposal stands for. */
    static int count(Proposal proposal) {
        return proposal instanceof AdjacentProposals all ? all.parts.size() : 1;
    }

    /** As {@link LargeProposals#bytes}, for all parts. */
    int bytes() {
        return parts.stream().mapToInt(part -> LargeProposals.bytes(part.command())).sum();
    }
}
