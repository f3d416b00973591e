package io.nextval.server.command;

import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Asks the target group of a {@link Task.Transfer} to reserve capacity for the frozen state, and
 * starts a copy. It discards an incomplete earlier copy, and keeps a complete one.
 *
 * @param attempt identifies the copy, because two exports of the same state need not be equal
 */
public record OfferCommand(long task, Task.Transfer transfer, long attempt, TransferSize size)
        implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.OFFER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        TaskCodec.write(out, transfer);
        out.writeSigned(attempt);
        size.write(out);
    }

    static OfferCommand read(ByteReader in) {
        return new OfferCommand(
                CommandFields.readTask(in),
                TaskCodec.readTransfer(in),
                in.readSigned("attempt"),
                TransferSize.read(in));
    }
}
