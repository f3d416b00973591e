package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/**
 * One part of the copy that an {@link OfferCommand} started. The target stores the chunks, and
 * reads them only after the catalog has committed the task. Idempotent.
 *
 * @param index counts from 0
 * @param bytes never changed
 * @param checksum of the last chunk: the CRC-32C of all chunks; otherwise null
 */
@SuppressWarnings("ArrayRecordComponent") // equals and hashCode compare the content
public record ChunkCommand(
        long task, long attempt, int index, byte[] bytes, @Nullable Integer checksum)
        implements Command {
    /** A chunk still fits into a log entry that other commands have filled. */
    public static final int BYTES_MAX = 65_536;

    public ChunkCommand {
        if (index < 0 || bytes.length > BYTES_MAX) {
            throw new CommandFormatException(
                    "chunk " + index + " cannot have " + bytes.length + " bytes");
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ChunkCommand chunk
                && task == chunk.task
                && attempt == chunk.attempt
                && index == chunk.index
                && Arrays.equals(bytes, chunk.bytes)
                && Objects.equals(checksum, chunk.checksum);
    }

    @Override
    public int hashCode() {
        return Objects.hash(task, attempt, index);
    }

    @Override
    public String toString() {
        return "chunk " + index + " of task " + task;
    }

    @Override
    public CommandTag tag() {
        return CommandTag.CHUNK;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        out.writeSigned(attempt);
        out.writeUnsigned(index);
        out.writeUnsigned(bytes.length);
        out.writeBytes(bytes);
        out.writeBoolean(checksum != null);
        if (checksum != null) {
            out.writeFixedInt(checksum);
        }
    }

    static ChunkCommand read(ByteReader in) {
        return new ChunkCommand(
                CommandFields.readTask(in),
                in.readSigned("attempt"),
                (int) in.readUpTo(Integer.MAX_VALUE, "chunk index"),
                in.readBytes(in.readCount(BYTES_MAX, 1, "chunk length"), "chunk"),
                in.readBoolean("is the last chunk") ? in.readFixedInt("checksum") : null);
    }
}
