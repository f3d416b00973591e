package io.nextval.server.state.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.snapshot.SnapshotFormatException;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;

/** Compares {@link Accounts} with a plain list. */
@Timeout(60)
@Tag("thorough")
@net.jqwik.api.Tag("thorough")
@Tag("nightly")
@net.jqwik.api.Tag("nightly")
class AccountsTest {
    private static final long USER = 7;

    /** Accounts that were copied, and the content that they must still have. */
    private record Taken(Accounts accounts, List<Account> expected) {}

    @Property(tries = 200)
    void matchesAListAndKeepsEarlierCopiesUnchanged(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean downwards = random.nextBoolean();
        AccountBook book = new AccountBook();
        Accounts accounts = new Accounts(downwards);
        List<Account> model = new ArrayList<>();
        @Nullable Long forgotten = null;
        long next = random.nextLong(-1000, 1000);
        List<Taken> taken = new ArrayList<>();
        long now = 1_000_000;
        for (int i = 0; i < 400; i++) {
            now += random.nextInt(-10, 50);
            book.at(now);
            book.askedBy(random.nextInt(3) == 0 ? USER : 0);
            int does = random.nextInt(100);
            if (does < 30) {
                long step = (1 + random.nextInt(3)) * (downwards ? -1L : 1L);
                int count = random.nextInt(10) == 0 ? random.nextInt(1, 900) : 1;
                String key = count == 1 && random.nextBoolean() ? "order ä" + next : null;
                accounts.drawn(next, count, step, key, Days.NONE, book);
                for (int n = 0; n < count; n++) {
                    model.add(Account.drawn(next, now, book.user(), key));
                    next += step;
                }
            } else if (does < 92 && !model.isEmpty()) {
                int near = Math.min(model.size(), random.nextInt(3) == 0 ? 2000 : 40);
                int at = model.size() - 1 - random.nextInt(near);
                end(accounts, model, at, random.nextInt(4) == 0, now, book);
            } else if (does < 94) {
                int ended = ended(model);
                if (ended > 0) {
                    int gone = 1 + random.nextInt(ended);
                    forgotten = model.get(gone - 1).number();
                    assertThat(accounts.forget(forgotten, book)).isEqualTo(gone);
                    model.subList(0, gone).clear();
                }
            } else if (does < 96) {
                taken.add(new Taken(accounts, List.copyOf(model)));
                accounts = accounts.copy();
            } else if (does < 97) {
                book = new AccountBook();
                accounts = restore(snapshot(accounts), downwards, book);
            }
            int ended = ended(model);
            assertThat(accounts.settled())
                    .isEqualTo(ended == 0 ? forgotten : (Long) model.get(ended - 1).number());
        }
        assertThat(book.bytes())
                .isEqualTo(model.stream().mapToLong(AccountBytes::of).sum())
                .isEqualTo(accounts.bytes());
        check(accounts, model, random);
        byte[] snapshot = snapshot(accounts);
        Accounts restored = restore(snapshot, downwards, new AccountBook());
        check(restored, model, random);
        assertThat(snapshot(restored)).isEqualTo(snapshot);
        assertThat(restored.settled()).isEqualTo(accounts.settled());
        taken.forEach(t -> check(t.accounts(), t.expected(), random));
    }

    /** The model has one entry for each number, and knows nothing of ranges or pages. */
    @Property(tries = 30)
    void numbersAreCutOutOfSkippedRangesInAnyOrder(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long step = random.nextInt(1, 4) * (random.nextBoolean() ? 1L : -1L);
        int size = 3_000;
        AccountBook book = new AccountBook();
        Accounts accounts = new Accounts(step < 0);
        accounts.put(
                Account.skipped(0, new Account.Span((size - 1) * step, step), 5, USER, "lost"),
                book);
        Account.State[] model = new Account.State[size];
        Arrays.fill(model, Account.State.SKIPPED);
        List<Taken> taken = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int at = seed % 2 == 0 ? size - 1 - i : random.nextInt(size);
            boolean open = model[at] == Account.State.SKIPPED && random.nextInt(200) == 0;
            if (open) {
                accounts.put(Account.drawn(at * step, 9, USER, "key " + at), book);
            } else if (model[at] != Account.State.SETTLED) {
                accounts.end(at * step, null, book);
            }
            model[at] = open ? Account.State.OPEN : Account.State.SETTLED;
            if (random.nextInt(500) == 0) {
                taken.add(
                        new Taken(
                                accounts,
                                all(
                                        accounts.between(
                                                Long.MIN_VALUE, Long.MAX_VALUE, false, false))));
                accounts = accounts.copy();
            }
            int firstOpen = Arrays.asList(model).indexOf(Account.State.OPEN);
            assertThat(accounts.settled())
                    .isEqualTo(
                            firstOpen == 0
                                    ? null
                                    : (Long) (((firstOpen < 0 ? size : firstOpen) - 1) * step));
        }

        Accounts restored = restore(snapshot(accounts), step < 0, new AccountBook());
        List<Account> rows = all(restored.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false));
        List<Account.State> states = new ArrayList<>();
        for (Account row : rows) {
            assertThat(row.number()).isEqualTo(states.size() * step);
            states.addAll(Collections.nCopies((int) row.count(), row.state()));
        }
        assertThat(states).isEqualTo(List.of(model));
        assertThat(accounts.count()).isEqualTo(rows.size());
        assertThat(book.heapBytes())
                .isEqualTo(rows.stream().mapToLong(Accounts::heapBytesOf).sum());
        assertThat(accounts.pageCount())
                .isLessThanOrEqualTo(2 + rows.size() / (AccountPage.ACCOUNTS_MAX / 2));
        for (Taken earlier : taken) {
            assertThat(
                            all(
                                    earlier.accounts()
                                            .between(Long.MIN_VALUE, Long.MAX_VALUE, false, false)))
                    .isEqualTo(earlier.expected());
        }
    }

    /** One replica has small parts, and the other has just read its pages from a snapshot. */
    @Property(tries = 30)
    void aSummaryDoesNotDependOnTheDivisionOfItsPage(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        AccountBook book = new AccountBook();
        Accounts accounts = new Accounts(false);
        int age = random.nextInt(20, 900);
        for (int number = 1; number <= 2_000; number++) {
            book.at(1_000 + number);
            accounts.drawn(number, 1, 1, "order " + number, Days.MIN + number / 9, book);
            int late = Math.max(1, number - random.nextInt(40));
            accounts.end(
                    random.nextInt(50) == 0 ? late : number,
                    random.nextInt(200) == 0 ? "lost" : null,
                    book);
            if (random.nextInt(25) == 0) {
                AccountBook otherBook = new AccountBook();
                Accounts other = restore(snapshot(accounts), false, otherBook);
                long until = 1_000L + number - age;
                assertThat(summarize(accounts, until, book))
                        .isEqualTo(summarize(other, until, otherBook));
                assertThat(snapshot(accounts)).isEqualTo(snapshot(other));
                assertThat(book.heapBytes()).isEqualTo(otherBook.heapBytes());
                assertThat(accounts.count()).isEqualTo(other.count());
                assertThat(Summaries.duePages(accounts, until + 5))
                        .isEqualTo(Summaries.duePages(other, until + 5));
                assertThat(accounts.withKey("order " + late))
                        .isEqualTo(other.withKey("order " + late));
            }
        }
        assertThat(accounts.summarizedCount()).isGreaterThan(500);
    }

    private static int summarize(Accounts accounts, long untilMillis, AccountBook book) {
        int summarized = 0;
        for (Summaries.DuePage page : Summaries.duePages(accounts, untilMillis)) {
            summarized +=
                    Summaries.summarize(
                            accounts, page.number(), 1, untilMillis, account -> true, book);
        }
        return summarized;
    }

    private static int ended(List<Account> model) {
        int ended = 0;
        while (ended < model.size() && !model.get(ended).open()) {
            ended++;
        }
        return ended;
    }

    private static void end(
            Accounts accounts,
            List<Account> model,
            int at,
            boolean isVoid,
            long now,
            AccountBook book) {
        Account account = model.get(at);
        String reason = isVoid ? "customer cancelled" : null;
        Ending expected =
                account.open()
                        ? Ending.ENDED
                        : (account.reason() != null) == isVoid
                                ? Ending.SAID_BEFORE
                                : Ending.CONTRADICTED;
        assertThat(Ending.of(accounts, account.number(), reason)).isEqualTo(expected);
        if (account.open()) {
            accounts.end(account.number(), reason, book);
            model.set(at, account.ended(reason, now, book.user()));
        }
    }

    private static void check(Accounts accounts, List<Account> model, SplittableRandom random) {
        assertThat(all(accounts.between(least(accounts), greatest(accounts), false, false)))
                .isEqualTo(model);
        assertThat(all(accounts.between(Long.MIN_VALUE, Long.MAX_VALUE, true, false)))
                .isEqualTo(model.stream().filter(Account::open).toList());
        for (Account account : model) {
            if (account.key() != null) {
                assertThat(accounts.withKey(account.key())).containsExactly(account);
            }
        }
        if (!model.isEmpty()) {
            Account one = model.get(random.nextInt(model.size()));
            Account other = model.get(random.nextInt(model.size()));
            long least = Math.min(one.number(), other.number());
            long greatest = Math.max(one.number(), other.number());
            assertThat(all(accounts.between(least, greatest, false, false)))
                    .isEqualTo(
                            model.stream()
                                    .filter(a -> a.number() >= least && a.number() <= greatest)
                                    .toList());
            List<Account> back = all(accounts.between(least, greatest, true, true));
            Collections.reverse(back);
            assertThat(back).isEqualTo(all(accounts.between(least, greatest, true, false)));
            assertThat(accounts.find(one.number())).isEqualTo(one);
            assertThat(accounts.last()).isEqualTo(model.get(model.size() - 1).number());
        }
    }

    private static long least(Accounts accounts) {
        return accounts.downwards() && accounts.last() != null ? accounts.last() : Long.MIN_VALUE;
    }

    private static long greatest(Accounts accounts) {
        return !accounts.downwards() && accounts.last() != null ? accounts.last() : Long.MAX_VALUE;
    }

    private static List<Account> all(Iterator<Account> accounts) {
        List<Account> all = new ArrayList<>();
        accounts.forEachRemaining(all::add);
        return all;
    }

    private static byte[] snapshot(Accounts accounts) {
        ByteWriter out = new ByteWriter(100, SnapshotFormatException::new);
        AccountsCodec.writeBefore(out, SnapshotFormat.WITH_BUDGET, accounts);
        for (int page = 0; page < accounts.pageCount(); page++) {
            AccountsCodec.writePage(out, accounts, page);
        }
        return out.toByteArray();
    }

    private static Accounts restore(byte[] snapshot, boolean downwards, AccountBook book) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(snapshot), SnapshotFormatException::new);
        return AccountsCodec.read(in, SnapshotFormat.WITH_BUDGET, downwards, book);
    }

    @Test
    void aTypicalAccountPacksIntoElevenBytes() {
        AccountBook book = new AccountBook();
        book.askedBy(USER);
        Accounts accounts = new Accounts(false);
        SplittableRandom random = new SplittableRandom(1);
        long now = 1_700_000_000_000L;
        int count = 100_000;
        for (int number = 1; number <= count; number++) {
            now += random.nextLong(60_000);
            book.at(now);
            accounts.drawn(number, 1, 1, "order " + (number + random.nextInt(3)), Days.NONE, book);
            book.at(now + random.nextLong(5_000));
            accounts.end(number, null, book);
        }
        long each = snapshot(accounts).length / count;
        assertThat(each).isLessThanOrEqualTo(11);
    }
}
