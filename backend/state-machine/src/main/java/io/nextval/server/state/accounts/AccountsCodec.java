package io.nextval.server.state.accounts;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.view.Account;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The accounts of a sequence in a snapshot, see {@link SnapshotFormat}. Stateless. */
public final class AccountsCodec {

    private static final int PAGE_BYTES_MAX = 1 << 24;

    private AccountsCodec() {}

    /** Writes the header that precedes the pages. */
    public static void writeBefore(ByteWriter out, int version, Accounts accounts) {
        Long forgotten = accounts.forgotten();
        out.writeBoolean(forgotten != null);
        if (forgotten != null) {
            out.writeSigned(forgotten);
        }
        if (version >= SnapshotFormat.WITH_BUDGET) {
            out.writeUnsigned(accounts.restoredUsers().size());
            accounts.restoredUsers().forEach(out::writeText);
        }
        out.writeUnsigned(accounts.pageCount());
    }

    /** Writes one page. Pages must be written in order. */
    public static void writePage(ByteWriter out, Accounts accounts, int page) {
        byte[] packed = accounts.page(page).bytesInSnapshot();
        out.writeUnsigned(packed.length);
        out.writeBytes(packed);
    }

    /** Reads accounts into the book. */
    public static Accounts read(ByteReader in, int version, boolean downwards, AccountBook book) {
        Accounts accounts = new Accounts(downwards);
        accounts.setForgotten(
                in.readBoolean("are accounts forgotten") ? in.readSigned("forgotten") : null);
        boolean dated = version >= SnapshotFormat.WITH_BUDGET;
        if (dated) {
            readUsers(in, accounts, book);
        }
        int pages = in.readCount(Integer.MAX_VALUE, 8, "pages of accounts");
        for (int i = 0; i < pages; i++) {
            byte[] packed =
                    in.readBytes(in.readCount(PAGE_BYTES_MAX, 1, "bytes of accounts"), "accounts");
            Account[] page = PackedAccounts.read(packed, in::fail).accounts();
            // A page has one canonical encoding. This also detects invalid UTF-8.
            in.require(
                    Arrays.equals(packed, PackedAccounts.of(page).pack()),
                    "a page of accounts with a non-canonical encoding");
            if (!dated) {
                Arrays.setAll(page, at -> page[at].undated());
                packed = PackedAccounts.of(page).pack();
            }
            check(in, page, accounts, dated);
            accounts.restored(page, packed, book);
            in.require(book.isPossible(), "too many accounts");
        }
        return accounts;
    }

    private static void readUsers(ByteReader in, Accounts accounts, AccountBook book) {
        int count = in.readCount(Accounts.RESTORED_USERS_MAX, 2, "users of accounts");
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(in.readText(CommandLimits.NAME_BYTES_MAX, "user name"));
        }
        accounts.addRestoredUsers(names, book);
    }

    /** Does not check the order, because a damaged sequence may break that invariant. */
    private static void check(ByteReader in, Account[] page, Accounts accounts, boolean dated) {

        for (Account account : page) {
            long number = account.number();
            Account.Span span = account.span();

            in.require(
                    CommandLimits.isWallTime(account.drawnMillis())
                            && CommandLimits.isWallTime(account.endedMillis())
                            && Math.min(account.drawer(), account.ender())
                                    >= -accounts.restoredUsers().size()
                            && !"".equals(account.reason())
                            && !"".equals(account.key())
                            && (span == null
                                    || (dated
                                            && span.step() != 0
                                            && span.step() < 0 == accounts.downwards()))
                            && (account.summary() == null || Summaries.isPossible(account)),
                    "account of " + number + " is impossible,");
        }
    }
}
