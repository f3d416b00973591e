package io.nextval.server.command.value;

import io.nextval.sql.model.Days;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Accounts as dumps and {@code RestoreAccountsCommand} carry them, in the order of their sequence.
 * Immutable.
 *
 * <pre>
 * text  := Base64 of: version u8 = 1, or 2 for a counter | check only
 *        | series and date, in version 2 | entry…
 * entry := kind u8, plus 16 if the drawer and 32 if the ender differs from the entry before
 *        | number and time of the draw, each as the distance from the entry before
 *        | time from the draw to the end | drawer and ender, if they differ | key | reason
 *        | last number and step, if skipped or summarized | {@link Summary}, if summarized
 *        | date of the document, in version 2
 * </pre>
 *
 * @param checkOnly whether the cluster only checks for conflicts, and changes nothing
 * @param counter whose accounts these are; {@link CounterChoice#NONE} for a sequence without
 *     counters
 */
public record AccountBatch(boolean checkOnly, CounterChoice counter, List<AccountEntry> entries) {
    private static final int VERSION = 1;
    private static final int VERSION_OF_COUNTER = 2;
    private static final int ENTRIES_MAX = CommandLimits.TASK_NAMES_MAX;
    private static final int BYTES_MAX = 21_000;
    public static final int TEXT_CHARS_MAX = BYTES_MAX / 3 * 4;

    /** An upper bound on the encoded size of one entry. */
    private static final int ENTRY_BYTES_MAX = 2_700;

    /**
     * A summary may be compared with all accounts that it covers, so their count is limited too.
     */
    private static final int SUMMARIZED_MAX = 5 * Summary.NUMBERS_MAX;

    private static final int KIND_MASK = 15;
    private static final int NEW_DRAWER = 16;
    private static final int NEW_ENDER = 32;
    private static final AccountEntry ORIGIN = AccountEntry.forgotten(0);

    public AccountBatch {
        entries = List.copyOf(entries);
    }

    /** Encodes the entries as one or more strings, each within the limits of a command. */
    public List<String> pack() {
        List<String> texts = new ArrayList<>();
        boolean ofCounter = !counter.equals(CounterChoice.NONE);
        for (int next = 0; next < entries.size(); ) {
            ByteWriter out = new ByteWriter(BYTES_MAX, CommandFormatException::new);
            out.writeByte(ofCounter ? VERSION_OF_COUNTER : VERSION);
            out.writeBoolean(checkOnly);
            if (ofCounter) {
                counter.write(out);
            }
            int end = Math.min(entries.size(), next + ENTRIES_MAX);
            AccountEntry before = ORIGIN;
            long summarized = 0;
            for (; next < end && out.size() + ENTRY_BYTES_MAX <= BYTES_MAX; next++) {
                summarized += entries.get(next).summarizedCount();
                if (summarized > SUMMARIZED_MAX) {
                    break;
                }
                write(out, entries.get(next), before);
                if (ofCounter) {
                    out.writeUnsigned(entries.get(next).day());
                }
                before = entries.get(next);
            }
            texts.add(Base64.getEncoder().encodeToString(out.toByteArray()));
        }
        return texts;
    }

    private static void write(ByteWriter out, AccountEntry entry, AccountEntry before) {
        boolean newDrawer = !entry.drawer().equals(before.drawer());
        boolean newEnder = !entry.ender().equals(before.ender());
        out.writeByte(
                code(entry.kind()) | (newDrawer ? NEW_DRAWER : 0) | (newEnder ? NEW_ENDER : 0));
        out.writeSigned(entry.number() - before.number());
        out.writeSigned(entry.drawnMillis() - before.drawnMillis());
        out.writeSigned(entry.endedMillis() - entry.drawnMillis());
        if (newDrawer) {
            out.writeText(entry.drawer());
        }
        if (newEnder) {
            out.writeText(entry.ender());
        }
        out.writeText(entry.key());
        out.writeText(entry.reason());
        Summary summary = entry.summary();
        if (entry.kind() == AccountEntry.Kind.SKIPPED || summary != null) {
            out.writeSigned(entry.last());
            out.writeSigned(entry.step());
        }
        if (summary != null) {
            summary.write(out);
        }
    }

    @SuppressWarnings("EnumOrdinal") // the enum's order is part of the format
    private static int code(AccountEntry.Kind kind) {
        return kind.ordinal();
    }

    /**
     * Decodes one string.
     *
     * @throws CommandFormatException if {@link #pack} cannot have written it
     */
    public static AccountBatch unpack(String text) {
        ByteReader in = new ByteReader(decoded(text), AccountBatch::failure);
        int version = in.readByte("version");
        boolean ofCounter = version == VERSION_OF_COUNTER;
        in.require(ofCounter || version == VERSION, "an unknown version");
        boolean checkOnly = in.readBoolean("check only");
        CounterChoice counter = ofCounter ? CounterChoice.read(in) : CounterChoice.NONE;
        List<AccountEntry> entries = new ArrayList<>();
        AccountEntry before = ORIGIN;
        while (in.remaining() > 0) {
            in.require(entries.size() < ENTRIES_MAX, "too many accounts");
            before = read(in, before);
            entries.add(ofCounter ? before.on((int) in.readUpTo(Days.MAX, "date")) : before);
        }
        in.require(
                entries.stream().mapToLong(AccountEntry::summarizedCount).sum() <= SUMMARIZED_MAX,
                "too many summarized numbers");
        return new AccountBatch(checkOnly, counter, entries);
    }

    private static ByteBuffer decoded(String text) {
        if (text.length() > TEXT_CHARS_MAX) {
            throw failure("more than " + TEXT_CHARS_MAX + " characters");
        }
        try {
            return ByteBuffer.wrap(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw failure(String.valueOf(e.getMessage()));
        }
    }

    private static AccountEntry read(ByteReader in, AccountEntry before) {
        AccountEntry.Kind[] kinds = AccountEntry.Kind.values();
        int flags = in.readByteUpTo(KIND_MASK | NEW_DRAWER | NEW_ENDER, "kind of an account");
        in.require((flags & KIND_MASK) < kinds.length, "an unknown kind of account");
        AccountEntry.Kind kind = kinds[flags & KIND_MASK];
        long number = before.number() + in.readSigned("number");
        long drawn = before.drawnMillis() + in.readSigned("time of the draw");
        long ended = drawn + in.readSigned("time of the end");
        String drawer = (flags & NEW_DRAWER) == 0 ? before.drawer() : user(in);
        String ender = (flags & NEW_ENDER) == 0 ? before.ender() : user(in);
        String key = in.readText(CommandLimits.KEY_BYTES_MAX, "key");
        String reason = in.readText(CommandLimits.REASON_BYTES_MAX, "reason");
        boolean summarized = kind == AccountEntry.Kind.SUMMARIZED;
        boolean range = summarized || kind == AccountEntry.Kind.SKIPPED;
        long last = range ? in.readSigned("last number") : number;
        long step = range ? in.readSigned("step") : 0;
        return new AccountEntry(
                kind,
                number,
                last,
                step,
                drawn,
                drawer,
                key,
                ended,
                ender,
                reason,
                Days.NONE,
                summarized ? Summary.read(in) : null);
    }

    private static String user(ByteReader in) {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "user name");
    }

    private static CommandFormatException failure(String problem) {
        return new CommandFormatException("these are not the accounts of a dump: " + problem);
    }
}
