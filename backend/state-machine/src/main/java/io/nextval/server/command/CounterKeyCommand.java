package io.nextval.server.command;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Target;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Returns the number of an idempotency key within a series. A new key draws from the counter that
 * the series and the date select; a known key keeps its first number and date.
 *
 * @param asCode whether the answer is the number's text
 */
public record CounterKeyCommand(CounterChoice choice, boolean asCode, NumberForCommand command)
        implements Command {
    @Override
    public CommandTag tag() {
        return CommandTag.COUNTER_KEY;
    }

    @Override
    public GroupKind groupKind() {
        return command.groupKind();
    }

    @Override
    public void writeBody(ByteWriter out) {
        choice.write(out);
        out.writeBoolean(asCode);
        command.writeBody(out);
    }

    static CounterKeyCommand read(ByteReader in) {
        return new CounterKeyCommand(
                CounterChoice.read(in), in.readBoolean("as code"), NumberForCommand.read(in));
    }

    @Override
    public Target target() {
        return command.target();
    }
}
