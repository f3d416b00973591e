package io.nextval.server.command;

import io.nextval.rules.Durations;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/** Encodes and decodes a sequence definition for log entries and snapshots. Stateless. */
public final class DefinitionCodec {
    private static final int CYCLE = 1;
    private static final int ORDERED = 2;

    /** Flag: the key retention time follows. Without it, the default applies. */
    private static final int KEEP_KEYS = 4;

    private static final int ACCOUNTS = 8;
    private static final int NUMBERING = 16;
    private static final int LOADING = 32;
    private static final int PROTECTED = 64;

    /** Flag: the age at which accounts are summarized follows. It is the last bit of the byte. */
    private static final int SUMMARIZE = 128;

    /** A flag in the byte of the data type, because the byte of the other flags is full. */
    private static final int LEADER_BLOCKS = 128;

    private DefinitionCodec() {}

    public static void write(ByteWriter out, SequenceDefinition definition) {
        out.writeByte(
                typeCode(definition.dataType()) | (definition.leaderBlocks() ? LEADER_BLOCKS : 0));
        out.writeSigned(definition.start());
        out.writeSigned(definition.increment());
        out.writeSigned(definition.minValue());
        out.writeSigned(definition.maxValue());
        out.writeSigned(definition.cache());
        boolean keepKeys = definition.keepKeysSeconds() != SequenceDefinition.KEEP_KEYS_SECONDS;
        out.writeByte(
                (definition.cycle() ? CYCLE : 0)
                        | (definition.ordered() ? ORDERED : 0)
                        | (keepKeys ? KEEP_KEYS : 0)
                        | (definition.accounts() ? ACCOUNTS : 0)
                        | (definition.numbering().isNone() ? 0 : NUMBERING)
                        | (definition.loading() ? LOADING : 0)
                        | (definition.isProtected() ? PROTECTED : 0)
                        | (definition.summarizeAfterSeconds() == 0 ? 0 : SUMMARIZE));
        if (keepKeys) {
            out.writeUnsigned(definition.keepKeysSeconds());
        }
        if (definition.summarizeAfterSeconds() != 0) {
            out.writeUnsigned(definition.summarizeAfterSeconds());
        }
        if (!definition.numbering().isNone()) {
            NumberingCodec.write(out, NumberingOptions.of(definition.numbering()));
        }
    }

    /** Reads a definition without checking that its values are consistent. */
    public static SequenceDefinition read(ByteReader in) {
        int typeByte = in.readByte("data type");
        DataType type = type(in, typeByte & ~LEADER_BLOCKS);
        long start = in.readSigned("start");
        long increment = in.readSigned("increment");
        long minValue = in.readSigned("minimum");
        long maxValue = in.readSigned("maximum");
        long cache = in.readSigned("cache");
        int flags = in.readByte("sequence flags");

        long keepKeys = SequenceDefinition.KEEP_KEYS_SECONDS;
        if ((flags & KEEP_KEYS) != 0) {
            keepKeys = keepKeys(in);
            in.require(
                    keepKeys != SequenceDefinition.KEEP_KEYS_SECONDS,
                    "an explicitly encoded default value,");
        }
        long summarizeAfter = (flags & SUMMARIZE) == 0 ? 0 : summarizeAfter(in);
        in.require(
                (flags & SUMMARIZE) == 0 || summarizeAfter != 0,
                "an explicitly encoded default value,");
        SequenceDefinition definition =
                new SequenceDefinition(
                        type,
                        start,
                        increment,
                        minValue,
                        maxValue,
                        (flags & CYCLE) != 0,
                        cache,
                        (flags & ORDERED) != 0,
                        keepKeys,
                        (flags & ACCOUNTS) != 0,
                        (flags & NUMBERING) == 0 ? Numbering.NONE : NumberingCodec.read(in),
                        (flags & LOADING) != 0,
                        (flags & PROTECTED) != 0,
                        summarizeAfter,
                        (typeByte & LEADER_BLOCKS) != 0);
        in.require(
                definition.withLeaderBlocks(definition.leaderBlocks()).equals(definition),
                "leader blocks with options that exclude them,");
        return definition;
    }

    /** Reads the age at which accounts are summarized; 0 is never. */
    static long summarizeAfter(ByteReader in) {
        return in.readUpTo(Durations.SECONDS_MAX, "age of summarized accounts");
    }

    /** Reads the key retention time. */
    static long keepKeys(ByteReader in) {
        long seconds = in.readUpTo(Durations.SECONDS_MAX, "seconds for which keys are kept");
        in.require(seconds > 0, "keys that are not kept,");
        return seconds;
    }

    static int typeCode(DataType type) {
        return switch (type) {
            case SMALLINT -> 1;
            case INTEGER -> 2;
            case BIGINT -> 3;
        };
    }

    static DataType type(ByteReader in) {
        return type(in, in.readByte("data type"));
    }

    private static DataType type(ByteReader in, int code) {
        return switch (code) {
            case 1 -> DataType.SMALLINT;
            case 2 -> DataType.INTEGER;
            case 3 -> DataType.BIGINT;
            default -> throw in.fail("unknown data type " + code);
        };
    }
}
