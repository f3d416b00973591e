package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Makes a group record the last value of each dropped sequence, from this entry on. Idempotent. */
public record RememberDropsCommand() implements Command {

    @Override
    public CommandTag tag() {
        return CommandTag.REMEMBER_DROPS;
    }

    @Override
    public void writeBody(ByteWriter out) {}

    static RememberDropsCommand read(ByteReader in) {
        return new RememberDropsCommand();
    }
}
