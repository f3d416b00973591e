package io.nextval.server.state.snapshot;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.Wrap;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;
import java.util.List;

/** Encodes and decodes a recorded answer. Stateless. */
public final class AnswerCodec {
    private static final int GRANTED = 1;
    private static final int GRANTED_WRAPPING = 2;
    private static final int DONE = 3;
    private static final int REJECTED = 4;
    private static final int STARTED = 5;
    private static final int RESERVED = 6;
    private static final int HELD = 7;
    private static final int CREATED = 8;
    private static final int WARNED = 9;
    private static final int CODED = 10;
    private static final int MOVED = 11;

    private static final int TEXT_BYTES_MAX = 16_384;

    /** The listed notices of one kind, the count of the others, and one further notice. */
    private static final int NOTICES_MAX = StateLimits.NOTICES_NAMED_MAX + 2;

    /** Older versions recorded every notice. */
    private static final int OLD_NOTICES_MAX = CommandLimits.TASK_NAMES_MAX + 1;

    private AnswerCodec() {}

    public static void write(ByteWriter out, Answer answer) {
        if (answer instanceof Answer.Granted granted) {
            writeGranted(out, granted);
        } else if (answer instanceof Answer.Done done) {
            out.writeByte(DONE);
            out.writeUnsigned(done.notices().size());
            for (NoticeText notice : done.notices()) {
                out.writeText(notice.sqlState());
                out.writeText(notice.message());
            }
        } else if (answer instanceof Answer.Rejected rejected) {
            out.writeByte(REJECTED);
            out.writeText(rejected.sqlState());
            out.writeText(rejected.message());
            out.writeText(rejected.detail());
            out.writeText(rejected.hint());
        } else if (answer instanceof Answer.Started started) {
            out.writeByte(STARTED);
            out.writeUnsigned(started.taskId());
        } else if (answer instanceof Answer.Reserved reserved) {
            writeReserved(out, reserved);
        } else if (answer instanceof Answer.Created created) {
            out.writeByte(CREATED);
            out.writeUnsigned(created.count());
        } else if (answer instanceof Answer.Warned warned) {
            out.writeByte(WARNED);
            writeGranted(out, warned.value());
            out.writeText(warned.warning().sqlState());
            out.writeText(warned.warning().message());
        } else if (answer instanceof Answer.Coded coded) {
            out.writeByte(CODED);
            out.writeText(coded.code());
            NoticeText warning = coded.warning();
            write(out, warning == null ? coded.value() : new Answer.Warned(coded.value(), warning));
        } else if (answer instanceof Answer.Moved) {
            out.writeByte(MOVED);
        } else if (answer instanceof Answer.Held held) {
            out.writeByte(HELD);
            out.writeUnsigned(held.untilLogMillis());
            write(out, held.answer());
        } else {
            throw new BrokenStateException("this kind of answer must not be recorded: " + answer);
        }
    }

    private static void writeGranted(ByteWriter out, Answer.Granted granted) {
        Wrap wrap = granted.wrap();
        out.writeByte(wrap == null ? GRANTED : GRANTED_WRAPPING);
        out.writeSigned(granted.sequenceId());
        out.writeSigned(granted.first());
        out.writeUnsigned(granted.count());
        out.writeSigned(granted.increment());
        if (wrap != null) {
            out.writeUnsigned(wrap.firstRun());
            out.writeSigned(wrap.restart());
            out.writeUnsigned(wrap.cycleLength());
        }
    }

    private static void writeReserved(ByteWriter out, Answer.Reserved reserved) {
        out.writeByte(RESERVED);
        out.writeSigned(reserved.sequenceId());
        out.writeSigned(reserved.first());
        out.writeUnsigned(reserved.count());
        out.writeSigned(reserved.increment());
        out.writeUnsigned(reserved.validMillis());
        out.writeUnsigned(reserved.cache());
    }

    public static Answer read(ByteReader in) {
        int tag = in.readByte("answer tag");
        return tag == HELD ? readHeld(in) : read(in, tag);
    }

    private static Answer readHeld(ByteReader in) {
        long until = in.readUpTo(Long.MAX_VALUE, "end of a hold");
        int tag = in.readByte("answer tag");
        in.require(tag != STARTED && tag != HELD, "a held answer of a kind that cannot be held");
        return new Answer.Held(until, read(in, tag));
    }

    private static Answer read(ByteReader in, int tag) {
        return switch (tag) {
            case GRANTED -> readGranted(in, false);
            case GRANTED_WRAPPING -> readGranted(in, true);
            case DONE -> readDone(in);
            case MOVED -> Answers.MOVED;
            case WARNED -> readWarned(in);
            case CODED -> readCoded(in);
            case REJECTED ->
                    new Answer.Rejected(
                            text(in, "SQLSTATE"),
                            text(in, "message"),
                            text(in, "detail"),
                            text(in, "hint"));
            case RESERVED -> readReserved(in);
            case STARTED -> new Answer.Started(in.readUpTo(Long.MAX_VALUE, "task id"));
            case CREATED ->
                    new Answer.Created(
                            (int) in.readUpTo(CommandLimits.TASK_NAMES_MAX, "sequence count"));
            default -> throw in.fail("unknown answer tag " + tag);
        };
    }

    private static Answer readCoded(ByteReader in) {
        String code = text(in, "code");
        int tag = in.readByte("answer tag");
        if (tag == WARNED) {
            Answer.Warned warned = readWarned(in);
            return new Answer.Coded(warned.value(), code, warned.warning());
        }
        in.require(tag == GRANTED, "a text without a value,");
        return new Answer.Coded(readGranted(in, false), code, null);
    }

    private static Answer.Warned readWarned(ByteReader in) {
        in.require(in.readByte("answer tag") == GRANTED, "a warning without a value,");
        return new Answer.Warned(
                readGranted(in, false), new NoticeText(text(in, "SQLSTATE"), text(in, "message")));
    }

    private static Answer.Granted readGranted(ByteReader in, boolean wrapping) {
        long sequenceId = in.readSigned("sequence id");
        long first = in.readSigned("first value");
        long count = in.readUpTo(Long.MAX_VALUE, "count");
        long increment = in.readSigned("increment");
        in.require(count >= 1, "a grant of no values");
        return new Answer.Granted(
                sequenceId, first, count, increment, wrapping ? readWrap(in, count) : null);
    }

    private static Answer readReserved(ByteReader in) {
        long sequenceId = in.readSigned("sequence id");
        long first = in.readSigned("first value");
        long count = in.readUpTo(Long.MAX_VALUE, "count");
        long increment = in.readSigned("increment");
        long valid = in.readUpTo(CommandLimits.BLOCK_VALIDITY_MILLIS_MAX, "validity");
        long cache = in.readUpTo(Long.MAX_VALUE, "cache");
        in.require((count >= 1 || valid == 0) && cache >= 1, "a block of no values");
        return new Answer.Reserved(sequenceId, first, count, increment, valid, cache);
    }

    private static Wrap readWrap(ByteReader in, long count) {
        long firstRun = in.readUpTo(count - 1, "first run");
        long restart = in.readSigned("restart");
        long cycleLength = in.readUpTo(Long.MAX_VALUE, "cycle length");
        in.require(firstRun >= 1 && cycleLength >= 1, "a cycle of no values");
        return new Wrap(firstRun, restart, cycleLength);
    }

    private static Answer readDone(ByteReader in) {
        int count = in.readCount(OLD_NOTICES_MAX, 2, "notice count");
        if (count == 0) {
            return Answers.DONE;
        }
        NoticeText[] notices = new NoticeText[count];
        for (int i = 0; i < count; i++) {
            notices[i] = new NoticeText(text(in, "SQLSTATE"), text(in, "message"));
        }
        List<NoticeText> all = Arrays.asList(notices);
        return new Answer.Done(count > NOTICES_MAX ? Answers.few(all) : all);
    }

    private static String text(ByteReader in, String what) {
        return in.readText(TEXT_BYTES_MAX, what);
    }
}
