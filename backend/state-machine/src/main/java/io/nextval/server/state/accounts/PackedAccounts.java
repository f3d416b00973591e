package io.nextval.server.state.accounts;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.Account.State;
import io.nextval.sql.model.Days;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * Some accounts, column by column, between their packed bytes and {@link Account} objects. A draw
 * or a settle changes the columns and packs them again, and so creates no object for the other
 * accounts. One thread at a time.
 *
 * <pre>
 * accounts := n | first number | runs of the distance to the number before | time of the first draw
 *           | time since the draw before, of each but the first… | runs of drawers | runs of states
 *           | time from draw to end, of each that ended… | runs of their enders
 *           | runs of whether there is a key | keys… | reasons of those that have one…
 *           | (last number, step, {@link Summary} if it is summarized) of each range…
 *           | runs of the dates of the documents, if any account has one
 * runs     := (value zigzag, repeat count)… until the column is complete
 * </pre>
 *
 * <p>Keys and reasons are {@link PackedTexts}. The distances between times are zigzag, because a
 * wall clock can go back. Snapshots before version 9 have log times there, which are read in the
 * same way and then discarded.
 *
 * <p>Repeated values take almost no space. Unlike the output of a JVM's deflater, the encoding is
 * the same on every node.
 */
final class PackedAccounts {
    private static final State[] STATES = {
        State.OPEN, State.SETTLED, State.VOID, State.SKIPPED, State.SUMMARIZED
    };

    // The cells of one account. STEP is the distance to the number before; the first account has
    // none.
    private static final int NUMBER = 0;
    private static final int STEP = 1;
    private static final int DRAWN = 2;
    private static final int DRAWER = 3;
    private static final int STATE = 4;
    private static final int ENDED = 5;
    private static final int ENDER = 6;
    private static final int HAS_KEY = 7;
    private static final int DAY = 8;
    private static final int CELLS = 9;

    private final long[] cells;
    private PackedTexts keys = PackedTexts.NONE;
    private PackedTexts reasons = PackedTexts.NONE;

    /** For each account; null if none is a range. */
    private Account.@Nullable Span @Nullable [] spans;

    /**
     * What decides whether some accounts take part in a summary.
     *
     * @param firstSettledMillis when the oldest whole account was settled; the maximum if none was
     */
    record Ages(long firstSettledMillis, boolean hasSummaries) {}

    private PackedAccounts(int count) {
        cells = new long[count * CELLS];
    }

    static PackedAccounts of(Account... accounts) {
        PackedAccounts columns = new PackedAccounts(accounts.length);
        String firstKey = accounts[0].key();
        PackedTexts.Builder keys =
                new PackedTexts.Builder(
                        firstKey == null ? 0 : accounts.length * (firstKey.length() + 2) + 20);
        PackedTexts.Builder reasons = new PackedTexts.Builder(0);
        for (int i = 0; i < accounts.length; i++) {
            columns.setCells(i, accounts[i]);
            columns.setSpan(i, accounts[i].span());
            String key = accounts[i].key();
            if (key != null) {
                keys.add(key);
            }
            String reason = accounts[i].reason();
            if (reason != null) {
                reasons.add(reason);
            }
        }
        columns.keys = keys.build();
        columns.reasons = reasons.build();
        return columns;
    }

    /** The accounts of all parts, in this order. */
    static PackedAccounts join(PackedAccounts... parts) {
        int count = 0;
        int keyBytes = 20;
        for (PackedAccounts part : parts) {
            count += part.count();
            keyBytes += part.keys.size();
        }
        PackedAccounts all = new PackedAccounts(count);
        PackedTexts.Builder keys = new PackedTexts.Builder(keyBytes);
        PackedTexts.Builder reasons = new PackedTexts.Builder(0);
        int next = 0;
        for (PackedAccounts part : parts) {
            System.arraycopy(part.cells, 0, all.cells, next * CELLS, part.cells.length);
            for (int i = 0; part.spans != null && i < part.spans.length; i++) {
                all.setSpan(next + i, part.spans[i]);
            }
            keys.addAll(part.keys);
            reasons.addAll(part.reasons);
            next += part.count();
        }
        all.keys = keys.build();
        all.reasons = reasons.build();
        return all;
    }

    int count() {
        return cells.length / CELLS;
    }

    long number(int index) {
        return cells[index * CELLS + NUMBER];
    }

    /** Replaces an account with one that has the same key and reason. Neither may be a range. */
    void setCells(int index, Account account) {
        int at = index * CELLS;
        cells[at + NUMBER] = account.number();
        cells[at + DRAWN] = account.drawnMillis();
        cells[at + DRAWER] = account.drawer();
        cells[at + STATE] = account.state().code();
        cells[at + ENDED] = account.endedMillis();
        cells[at + ENDER] = account.ender();
        cells[at + HAS_KEY] = account.key() == null ? 0 : 1;
        cells[at + DAY] = account.day();
    }

    private void setSpan(int index, Account.@Nullable Span span) {
        if (span != null) {
            spans = spans == null ? new Account.@Nullable Span[count()] : spans;
            spans[index] = span;
        }
    }

    private State state(int at) {
        return STATES[(int) cells[at + STATE]];
    }

    private boolean isOpen(int at) {
        return cells[at + STATE] == State.OPEN.code();
    }

    private boolean hasReason(int at) {
        return state(at) == State.VOID || state(at) == State.SKIPPED;
    }

    Account account(int index) {
        PackedTexts.Reader key = keys.reader();
        PackedTexts.Reader reason = reasons.reader();
        for (int at = 0; at < index * CELLS; at += CELLS) {
            if (cells[at + HAS_KEY] == 1) {
                key.skip();
            }
            if (hasReason(at)) {
                reason.skip();
            }
        }
        return account(index, key, reason);
    }

    Account[] accounts() {
        PackedTexts.Reader key = keys.reader();
        PackedTexts.Reader reason = reasons.reader();
        Account[] accounts = new Account[count()];
        for (int i = 0; i < accounts.length; i++) {
            accounts[i] = account(i, key, reason);
        }
        return accounts;
    }

    private Account account(int index, PackedTexts.Reader key, PackedTexts.Reader reason) {
        int at = index * CELLS;
        return new Account(
                cells[at + NUMBER],
                cells[at + DRAWN],
                cells[at + DRAWER],
                cells[at + HAS_KEY] == 1 ? key.next() : null,
                state(at),
                cells[at + ENDED],
                cells[at + ENDER],
                hasReason(at) ? reason.next() : null,
                spans == null ? null : spans[index],
                (int) cells[at + DAY]);
    }

    byte[] pack() {
        ByteWriter out =
                new ByteWriter(
                        48 + 8 * count() + keys.size() + reasons.size(), BrokenStateException::new);
        out.writeUnsigned(count());
        out.writeSigned(cells[NUMBER]);
        boolean dated = cells[DAY] != Days.NONE;
        for (int at = CELLS; at < cells.length; at += CELLS) {
            cells[at + STEP] = cells[at + NUMBER] - cells[at - CELLS + NUMBER];
            dated |= cells[at + DAY] != Days.NONE;
        }
        writeRuns(out, STEP);
        out.writeUnsigned(cells[DRAWN]);
        for (int at = CELLS; at < cells.length; at += CELLS) {
            out.writeSigned(cells[at + DRAWN] - cells[at - CELLS + DRAWN]);
        }
        writeRuns(out, DRAWER);
        writeRuns(out, STATE);
        for (int at = 0; at < cells.length; at += CELLS) {
            if (!isOpen(at)) {
                out.writeSigned(cells[at + ENDED] - cells[at + DRAWN]);
            }
        }
        writeRuns(out, ENDER);
        writeRuns(out, HAS_KEY);
        keys.write(out);
        reasons.write(out);
        for (int i = 0; spans != null && i < spans.length; i++) {
            writeSpan(out, spans[i]);
        }
        if (dated) {
            writeRuns(out, DAY);
        }
        return out.toByteArray();
    }

    private static void writeSpan(ByteWriter out, Account.@Nullable Span span) {
        if (span != null) {
            out.writeSigned(span.last());
            out.writeSigned(span.step());
            if (span.summary() != null) {
                span.summary().write(out);
            }
        }
    }

    /** The first account from this one on that has a value in the column. */
    private int nextIn(int column, int from) {
        int at = column == STEP ? Math.max(from, CELLS) : from;
        while (column == ENDER && at < cells.length && isOpen(at)) {
            at += CELLS;
        }
        return at;
    }

    private void writeRuns(ByteWriter out, int column) {
        for (int at = nextIn(column, 0); at < cells.length; ) {
            long value = cells[at + column];
            int times = 0;
            for (; at < cells.length && cells[at + column] == value; times++) {
                at = nextIn(column, at + CELLS);
            }
            out.writeSigned(value);
            out.writeUnsigned(times);
        }
    }

    private void readRuns(PackedInput in, int column, long least, long greatest, String problem) {
        for (int at = nextIn(column, 0); at < cells.length; ) {
            long value = in.signed();
            in.require(value >= least && value <= greatest, problem);
            long times = in.unsigned();
            in.require(times > 0, "an empty run");
            for (; times > 0 && at < cells.length; times--) {
                cells[at + column] = value;
                at = nextIn(column, at + CELLS);
            }
            in.require(times == 0, "a run that is too long");
        }
    }

    /** How many accounts the bytes have. */
    static int count(byte[] packed) {
        return (int) trusted(packed).unsigned();
    }

    static long firstNumber(byte[] packed) {
        PackedInput in = trusted(packed);
        long unused = in.unsigned();
        return in.signed();
    }

    /** Reads only the states and times. */
    static Ages ages(byte[] packed) {
        PackedAccounts columns = readUpToEnds(trusted(packed));
        long first = Long.MAX_VALUE;
        boolean summaries = false;
        for (int at = 0; at < columns.cells.length; at += CELLS) {
            summaries |= columns.state(at) == State.SUMMARIZED;
            if (columns.state(at) == State.SETTLED) {
                first = Math.min(first, columns.cells[at + ENDED]);
            }
        }
        return new Ages(first, summaries);
    }

    private static PackedInput trusted(byte[] packed) {
        return new PackedInput(packed, 0, BrokenStateException::new);
    }

    /** Reads what {@link #pack} returned. */
    static PackedAccounts read(byte[] packed) {
        return read(packed, BrokenStateException::new);
    }

    /** Reads bytes that may be malformed. It does not check that they are the canonical ones. */
    static PackedAccounts read(
            byte[] packed, Function<String, ? extends RuntimeException> failure) {
        PackedInput in = new PackedInput(packed, 0, failure);
        PackedAccounts columns = readUpToEnds(in);
        columns.readRest(in);
        return columns;
    }

    private static PackedAccounts readUpToEnds(PackedInput in) {
        int count = in.upTo(AccountPage.ACCOUNTS_MAX, "too many accounts on a page");
        in.require(count > 0, "an empty page of accounts");
        PackedAccounts columns = new PackedAccounts(count);
        long[] cells = columns.cells;
        cells[NUMBER] = in.signed();
        columns.readRuns(in, STEP, Long.MIN_VALUE, Long.MAX_VALUE, "an impossible distance");
        cells[DRAWN] = in.unsigned();
        in.require(cells[DRAWN] >= 0, "an impossible time of a draw");
        for (int at = CELLS; at < cells.length; at += CELLS) {
            cells[at + NUMBER] = cells[at - CELLS + NUMBER] + cells[at + STEP];
            cells[at + DRAWN] = cells[at - CELLS + DRAWN] + in.signed();
        }
        columns.readUsers(in, DRAWER);
        columns.readRuns(in, STATE, 0, STATES.length - 1, "an unknown state");
        for (int at = 0; at < cells.length; at += CELLS) {
            cells[at + ENDED] = columns.isOpen(at) ? 0 : cells[at + DRAWN] + in.signed();
        }
        return columns;
    }

    private void readUsers(PackedInput in, int column) {
        readRuns(
                in,
                column,
                -Accounts.RESTORED_USERS_MAX,
                Privileges.USER_ID_MAX,
                "an impossible user");
    }

    private void readRest(PackedInput in) {
        readUsers(in, ENDER);
        readRuns(in, HAS_KEY, 0, 1, "an impossible mark of a key");
        int keyCount = 0;
        int reasonCount = 0;
        for (int at = 0; at < cells.length; at += CELLS) {
            keyCount += (int) cells[at + HAS_KEY];
            reasonCount += hasReason(at) ? 1 : 0;
        }
        keys = PackedTexts.read(in, keyCount);
        reasons = PackedTexts.read(in, reasonCount);
        for (int at = 0; at < cells.length; at += CELLS) {
            boolean summarized = state(at) == State.SUMMARIZED;
            if (summarized || state(at) == State.SKIPPED) {
                setSpan(
                        at / CELLS,
                        new Account.Span(
                                in.signed(), in.signed(), summarized ? in.summary() : null));
            }
        }
        if (in.hasMore()) {
            readRuns(in, DAY, Days.NONE, Days.MAX, "an impossible date");
            for (int at = 0; at < cells.length; at += CELLS) {
                in.require(Days.isValid(cells[at + DAY]), "an impossible date");
            }
        }
    }
}
