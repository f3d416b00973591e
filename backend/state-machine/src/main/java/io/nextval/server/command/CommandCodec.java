package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Writes and reads the frame around a command: tag, length, body. Stateless. */
final class CommandCodec {
    private CommandCodec() {}

    static void write(ByteWriter out, Command command) {
        out.writeByte(command.tag().number());
        int start = out.size();
        out.writeByte(0);
        command.writeBody(out);
        out.closeLength(start);
    }

    static Command read(ByteReader in) {
        return readBody(in, readTag(in));
    }

    static CommandTag readTag(ByteReader in) {
        int number = in.readByte("command tag");
        CommandTag tag = CommandTag.of(number);
        if (tag == null) {
            throw in.fail(
                    "unknown command tag "
                            + number
                            + " ("
                            + readLength(in)
                            + " bytes; written by another version?)");
        }
        return tag;
    }

    static Command readBody(ByteReader in, CommandTag tag) {
        int outer = in.enter(readLength(in));
        Command command = tag.read(in);
        in.leave(outer);
        return command;
    }

    private static int readLength(ByteReader in) {
        return in.readCount(Integer.MAX_VALUE, 1, "command length");
    }
}
