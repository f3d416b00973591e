package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.LeaderBlockLimits;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Slots;

/** The commands by which a leader takes and returns its blocks. The applying thread only. */
public final class BlockCommands {
    private BlockCommands() {}

    /** Answers with the values of the block, or with DONE if the sequence gives none now. */
    public static Answer take(SequenceTable table, TakeBlockCommand command, long nowMillis) {
        table.served(Slots.ofId(command.sequenceId()), command.calls());
        Sequence sequence = table.find(command.sequenceId());
        if (sequence == null
                || table.unavailable(sequence.name()) != null
                || Damage.refusalToDraw(sequence) != null) {
            return Answers.DONE;
        }
        long count = Math.min(command.count(), LeaderBlockLimits.takeMax(sequence));
        if (count < 1) {
            return Answers.DONE;
        }
        long before = sequence.lastValue();
        Answer block = sequence.draw(count, true, table.hour());
        if (sequence.nearsEnd()) {
            table.exhaustionMarks().movedFrom(sequence, before, nowMillis);
        }
        return block;
    }

    public static Answer giveBack(SequenceTable table, ReturnBlockCommand command) {
        Sequence sequence = table.find(command.sequenceId());
        if (sequence != null
                && sequence.epoch() == command.epoch()
                && sequence.lastValue() == command.end()
                && LeaderBlockLimits.mayReturn(sequence, command.unused())) {
            sequence.returnBlock(command.unused());
        }
        return Answers.DONE;
    }
}
