package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes and decodes a {@link Batch} as a log entry. Stateless and thread-safe.
 *
 * <pre>
 * entry   := version u8 = 1 or 2 | log time (zigzag) | wall-clock time, in version 2 (LEB128)
 *          | count (LEB128) | command…
 * command := tag u8 | length (LEB128) | body
 * </pre>
 *
 * <p>The length lets a reader report an unknown command and its offset. The reader must not skip
 * the command, because its replica would diverge.
 */
public final class BatchCodec {
    private static final String ENTRY = "log entry: ";
    private static final int PLAIN = 1;
    private static final int STAMPED = 2;

    private BatchCodec() {}

    /** Encodes a batch. Equal batches have equal bytes. */
    public static byte[] encode(Batch batch) {
        int count = batch.commands().size();
        ByteWriter out = new ByteWriter(16 + 32 * count, CommandFormatException::new);
        out.writeByte(batch.wallMillis() == 0 ? PLAIN : STAMPED);
        out.writeSigned(batch.logTimeMillis());
        if (batch.wallMillis() != 0) {
            out.writeUnsigned(batch.wallMillis());
        }
        out.writeUnsigned(count);
        for (int i = 0; i < count; i++) {
            CommandCodec.write(out, batch.commands().get(i));
        }
        return out.toByteArray();
    }

    /**
     * Reads from the buffer's position to its limit; the buffer is not changed.
     *
     * @throws CommandFormatException if that is not exactly one entry of a known version
     */
    public static Batch decode(ByteBuffer entry) {
        ByteReader in = new ByteReader(entry.duplicate(), BatchCodec::failure);
        int version = in.readByte("version");
        if (version != PLAIN && version != STAMPED) {
            throw in.fail("log format version " + version + " is unknown (known: 1 and 2),");
        }
        long logTimeMillis = in.readSigned("log time");
        long wallMillis =
                version == PLAIN
                        ? 0
                        : in.readUpTo(CommandLimits.WALL_MILLIS_MAX, "wall-clock time");
        in.require(version == PLAIN || wallMillis != 0, "a stamp without a time");
        int count = in.readCount(CommandLimits.BATCH_COMMANDS_MAX, 2, "command count");
        Command[] commands = new Command[count];
        for (int i = 0; i < count; i++) {
            commands[i] = command(in);
        }
        if (in.remaining() != 0) {
            throw in.fail(in.remaining() + " bytes too many");
        }
        return new Batch(logTimeMillis, wallMillis, Arrays.asList(commands));
    }

    /** Reads one command, and adds the offset to the message if the command is invalid. */
    private static Command command(ByteReader in) {
        try {
            return CommandCodec.read(in);
        } catch (CommandFormatException e) {
            String problem = String.valueOf(e.getMessage());
            throw problem.startsWith(ENTRY) ? e : in.fail(problem);
        }
    }

    private static CommandFormatException failure(String problem) {
        return new CommandFormatException(ENTRY + problem);
    }
}
