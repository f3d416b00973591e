package io.nextval.server.state.accounts;

import io.nextval.server.command.CommandLimits;
import io.nextval.server.command.Privileges;
import io.nextval.server.command.Summary;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.Account.State;
import io.nextval.sql.Days;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes and decodes a page of accounts, column by column. Stateless.
 *
 * <pre>
 * accounts := n | first number | runs of the distance to the number before | time of the first draw
 *           | time since the draw before, of each but the first… | runs of drawers | runs of states
 *           | time from draw to end, of each that ended… | runs of their enders
 *           | runs of whether there is a key | keys… | reasons of those that have one…
 *           | (last number, step, {@link Summary} if it is summarized) of each range…
 *           | runs of the dates of the documents, if any account has one
 * runs     := (value zigzag, repeat count)… until the column is complete
 * text     := length of the prefix shared with the previous text | n, the remaining bytes
 * </pre>
 *
 * <p>The distances between times are zigzag, because a wall clock can go back. Snapshots before
 * version 9 have log times there, which are read in the same way and then discarded.
 *
 * <p>Repeated values take almost no space. Unlike the output of a JVM's deflater, the encoding is
 * the same on every node.
 */
final class PackedAccounts {
    private static final byte[] NO_TEXT = {};

    /** The maximum length of an idempotency key or a reason. */
    private static final int TEXT_BYTES_MAX =
            Math.max(CommandLimits.KEY_BYTES_MAX, CommandLimits.REASON_BYTES_MAX);

    private PackedAccounts() {}

    static byte[] pack(Account[] accounts, int count) {
        ByteWriter out = new ByteWriter(16 + 12 * count, BrokenStateException::new);
        out.writeUnsigned(count);
        out.writeSigned(accounts[0].number());
        runs(out, count - 1, i -> accounts[i + 1].number() - accounts[i].number());
        out.writeUnsigned(accounts[0].drawnMillis());
        for (int i = 1; i < count; i++) {
            out.writeSigned(accounts[i].drawnMillis() - accounts[i - 1].drawnMillis());
        }
        runs(out, count, i -> accounts[i].drawer());
        runs(out, count, i -> accounts[i].state().code());
        Account[] ended = ended(accounts, count);
        for (Account account : ended) {
            out.writeSigned(account.endedMillis() - account.drawnMillis());
        }
        runs(out, ended.length, i -> ended[i].ender());
        runs(out, count, i -> accounts[i].key() == null ? 0 : 1);
        texts(out, accounts, count, Account::key);
        texts(out, ended, ended.length, Account::reason);
        for (Account account : ended) {
            Account.Span span = account.span();
            if (span != null) {
                out.writeSigned(span.last());
                out.writeSigned(span.step());
                if (span.summary() != null) {
                    span.summary().write(out);
                }
            }
        }
        if (hasDate(accounts, count)) {
            runs(out, count, i -> accounts[i].day());
        }
        return out.toByteArray();
    }

    private static boolean hasDate(Account[] accounts, int count) {
        for (int i = 0; i < count; i++) {
            if (accounts[i].day() != Days.NONE) {
                return true;
            }
        }
        return false;
    }

    private static Account[] ended(Account[] accounts, int count) {
        Account[] ended = new Account[count];
        int found = 0;
        for (int i = 0; i < count; i++) {
            if (!accounts[i].open()) {
                ended[found++] = accounts[i];
            }
        }
        return Arrays.copyOf(ended, found);
    }

    private interface Column {
        long at(int index);
    }

    private static void runs(ByteWriter out, int count, Column column) {
        int next = 0;
        while (next < count) {
            int first = next;
            long value = column.at(first);
            do {
                next++;
            } while (next < count && column.at(next) == value);
            out.writeSigned(value);
            out.writeUnsigned(next - first);
        }
    }

    private interface Text {
        @Nullable String of(Account account);
    }

    private static void texts(ByteWriter out, Account[] accounts, int count, Text text) {
        byte[] before = NO_TEXT;
        for (int i = 0; i < count; i++) {
            String written = text.of(accounts[i]);
            if (written != null) {
                byte[] bytes = written.getBytes(StandardCharsets.UTF_8);
                int same = Arrays.mismatch(before, bytes);
                same = same < 0 ? bytes.length : same;
                out.writeUnsigned(same);
                out.writeUnsigned(bytes.length - same);
                out.writeBytes(Arrays.copyOfRange(bytes, same, bytes.length));
                before = bytes;
            }
        }
    }

    /** Reads how many accounts the input has. */
    static int count(ByteReader in) {
        return in.readCount(AccountPage.ACCOUNTS_MAX, 1, "number of accounts");
    }

    /** Reads the number of the first account. */
    static long firstNumber(ByteReader in) {
        int unused = count(in);
        return in.readSigned("first number");
    }

    /** Reads the rest of the input as one page. Malformed input fails through the reader. */
    static Account[] unpack(ByteReader in, int countMax) {
        int count = in.readCount(countMax, 1, "number of accounts");
        in.require(count > 0, "an empty page of accounts");
        long[] numbers = new long[count];
        long first = in.readSigned("first number");
        long[] steps = runs(in, count - 1, "distance of numbers");
        numbers[0] = first;
        for (int i = 1; i < count; i++) {
            numbers[i] = numbers[i - 1] + steps[i - 1];
        }
        long[] drawn = new long[count];
        drawn[0] = in.readUpTo(Long.MAX_VALUE, "time of a draw");
        for (int i = 1; i < count; i++) {
            drawn[i] = drawn[i - 1] + in.readSigned("time of a draw");
        }
        long[] drawers = users(in, count);
        long[] states = runs(in, count, "state of a number");
        Account[] accounts = new Rest(in, numbers, drawn, drawers, states).read();
        if (in.remaining() > 0) {
            long[] days = runs(in, count, "date of a document");
            for (int i = 0; i < count; i++) {
                in.require(Days.isValid(days[i]), "an impossible date");
                accounts[i] = accounts[i].on((int) days[i]);
            }
        }
        return accounts;
    }

    /** Reads the columns whose lengths depend on the states. */
    private static final class Rest {
        private static final State[] STATES = {
            State.OPEN, State.SETTLED, State.VOID, State.SKIPPED, State.SUMMARIZED
        };

        private final ByteReader in;
        private final long[] numbers;
        private final long[] drawn;
        private final long[] drawers;
        private final long[] states;

        Rest(ByteReader in, long[] numbers, long[] drawn, long[] drawers, long[] states) {
            this.in = in;
            this.numbers = numbers;
            this.drawn = drawn;
            this.drawers = drawers;
            this.states = states;
        }

        Account[] read() {
            int count = numbers.length;
            long[] ended = new long[count];
            int endedCount = 0;
            for (int i = 0; i < count; i++) {
                in.require(states[i] >= 0 && states[i] < STATES.length, "an unknown state");
                if (states[i] != State.OPEN.code()) {
                    ended[i] = drawn[i] + in.readSigned("time of an end");
                    endedCount++;
                }
            }
            long[] enders = users(in, endedCount);
            long[] named = runs(in, count, "whether there is a key");
            @Nullable String[] keys = texts(i -> named[i] == 1, "key");
            @Nullable String[] reasons =
                    texts(
                            i ->
                                    states[i] == State.VOID.code()
                                            || states[i] == State.SKIPPED.code(),
                            "reason");
            Account[] accounts = new Account[count];
            int end = 0;
            for (int i = 0; i < count; i++) {
                State state = STATES[(int) states[i]];
                accounts[i] =
                        new Account(
                                numbers[i],
                                drawn[i],
                                drawers[i],
                                keys[i],
                                state,
                                ended[i],
                                state == State.OPEN ? 0 : enders[end++],
                                reasons[i],
                                span(state));
            }
            return accounts;
        }

        private Account.@Nullable Span span(State state) {
            return state == State.SKIPPED || state == State.SUMMARIZED
                    ? new Account.Span(
                            in.readSigned("last number"),
                            in.readSigned("step"),
                            state == State.SUMMARIZED ? Summary.read(in) : null)
                    : null;
        }

        private interface Has {
            boolean text(int index);
        }

        private @Nullable String[] texts(Has has, String what) {
            @Nullable String[] texts = new @Nullable String[numbers.length];
            byte[] before = NO_TEXT;
            for (int i = 0; i < texts.length; i++) {
                if (has.text(i)) {
                    int same = (int) in.readUpTo(before.length, what);
                    int others = in.readCount(TEXT_BYTES_MAX - same, 1, what);
                    byte[] bytes = Arrays.copyOf(before, same + others);
                    System.arraycopy(in.readBytes(others, what), 0, bytes, same, others);
                    texts[i] = new String(bytes, StandardCharsets.UTF_8);
                    before = bytes;
                }
            }
            return texts;
        }
    }

    private static long[] users(ByteReader in, int count) {
        long[] users = runs(in, count, "user");
        for (long user : users) {
            in.require(
                    user >= -Accounts.RESTORED_USERS_MAX && user <= Privileges.USER_ID_MAX,
                    "an impossible user");
        }
        return users;
    }

    private static long[] runs(ByteReader in, int count, String what) {
        long[] values = new long[count];
        int next = 0;
        while (next < count) {
            long value = in.readSigned(what);
            int times = (int) in.readUpTo(count - next, what);
            in.require(times > 0, "an empty run");
            Arrays.fill(values, next, next + times, value);
            next += times;
        }
        return values;
    }
}
