package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.model.ModelSequence.CounterId;
import io.nextval.server.state.model.ModelSequence.KeptKey;
import io.nextval.server.state.model.ModelSequence.Track;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** What the manual says about summaries, with digests in exact arithmetic. Stateless. */
final class SummaryModel {
    private SummaryModel() {}

    static List<Account> all(@Nullable AccountList list) {
        List<Account> all = new ArrayList<>();
        if (list != null) {
            list.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false).forEachRemaining(all::add);
        }
        return all;
    }

    static long[] numbers(Account range) {
        long step = requireNonNull(range.span()).step();
        return LongStream.range(0, range.count()).map(i -> range.number() + i * step).toArray();
    }

    /**
     * Checks which accounts of a counter the leader's commands have summarized, and records them.
     */
    static void summarized(
            ModelSequence s,
            CounterId id,
            List<Account> before,
            @Nullable AccountList after,
            ModelCluster cluster) {
        long ageMillis = s.definition.summarizeAfterSeconds() * 1_000;
        long keepMillis = s.definition.keepKeysSeconds() * 1_000;
        for (Account account : before) {
            if (account.span() != null) {
                continue;
            }
            List<String> keyId = List.of(id.series(), String.valueOf(account.key()));
            KeptKey key = s.keys.get(keyId);
            boolean hasKey = key != null && key.number == account.number();
            long keyMillis =
                    key != null && hasKey ? cluster.nowMillis() - key.sinceMillis : Long.MAX_VALUE;
            long settledMillis = cluster.wallMillis() - account.endedMillis();
            boolean may =
                    account.state() == Account.State.SETTLED
                            && ageMillis != 0
                            && !s.definition.loading()
                            && settledMillis >= ageMillis
                            && keyMillis > keepMillis;
            if (requireNonNull(requireNonNull(after).find(account.number())).summary() != null) {
                assertThat(may).as("%s may be summarized", account).isTrue();
                s.track(id).summarized.put(account.number(), account);
                if (hasKey) {
                    s.keys.remove(keyId);
                }
            } else {
                // Each transfer may make a key up to two seconds younger.
                assertThat(
                                may
                                        && settledMillis > 2 * ageMillis
                                        && keyMillis
                                                > keepMillis + 2_000L * (cluster.transfers() + 1))
                        .as("%s must be summarized", account)
                        .isFalse();
            }
        }
    }

    /** Records a restored range without dates and keys, which has replaced what it covers. */
    static void restored(ModelSequence s, CounterId id, AccountEntry range, List<Account> before) {
        Track track = s.track(id);
        if (s.definition.loading()
                && !s.definition.numbering().hasCounters()
                && !s.hasPassed(track, range.last())) {
            track.last = range.last();
            track.called = true;
        }
        for (long number : new long[] {range.number(), range.last()}) {
            assertThat(track.accounts.put(number, Account.State.SETTLED))
                    .isNotEqualTo(Account.State.VOID);
            track.accounted.add(number);
            track.summarized.put(number, Account.drawn(number, 0, 0, null));
            before.stream()
                    .filter(account -> account.number() == number && account.key() != null)
                    .forEach(
                            account ->
                                    s.keys.entrySet()
                                            .removeIf(
                                                    key ->
                                                            key.getValue().number == number
                                                                    && key.getKey()
                                                                            .equals(
                                                                                    List.of(
                                                                                            id
                                                                                                    .series(),
                                                                                            account
                                                                                                    .key()))));
        }
    }

    /** Compares a range with the accounts that it has replaced. */
    static void verify(Track track, Account range) {
        BigInteger dates = BigInteger.ZERO;
        BigInteger keys = BigInteger.ZERO;
        Summary summary = requireNonNull(range.summary());
        List<Integer> days = new ArrayList<>();
        Account account = range;
        for (long number : numbers(range)) {
            account =
                    requireNonNull(
                            track.summarized.get(number), "a number that was not summarized");
            assertThat(account.key() != null).isEqualTo(summary.keyDigest() != null);
            days.add(account.day());
            keys = keys.add(hash(number + "," + account.key()));
            if (account.day() != Days.NONE) {
                dates = dates.add(hash(number + "," + Days.date(account.day())));
            }
        }
        assertThat(days)
                .contains(summary.firstDay(), summary.lastDay())
                .allMatch(day -> day >= summary.firstDay() && day <= summary.lastDay());
        assertThat(summary.dateDigest()).isEqualTo(dates.longValue());
        assertThat(summary.keyDigest()).isIn(null, keys.longValue());
        assertThat(summary.lastKey()).isIn("", account.key());
    }

    private static BigInteger hash(String text) {
        try {
            return new BigInteger(
                            1,
                            MessageDigest.getInstance("SHA-256")
                                    .digest(text.getBytes(StandardCharsets.UTF_8)))
                    .shiftRight(192);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
