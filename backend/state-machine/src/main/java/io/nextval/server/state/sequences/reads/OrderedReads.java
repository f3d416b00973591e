package io.nextval.server.state.sequences.reads;

import io.nextval.server.command.value.Target;
import io.nextval.server.state.sequences.LeaderBlockLimits;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.view.OrderedReader;
import io.nextval.server.state.view.OrderedSequence;

import org.jspecify.annotations.Nullable;

/** Reads the ordered sequences of a table. */
public record OrderedReads(SequenceTable table) implements OrderedReader {
    @Override
    public boolean exists() {
        return table.hasLeaderBlocks();
    }

    @Override
    public @Nullable OrderedSequence find(long id) {
        Sequence sequence = table.look(id);
        return sequence == null || !sequence.definition().leaderBlocks()
                ? null
                : new OrderedSequence(
                        id,
                        new Target(sequence.name().schema(), sequence.name().name()),
                        sequence.epoch(),
                        sequence.access(),
                        LeaderBlockLimits.takeMax(sequence));
    }
}
