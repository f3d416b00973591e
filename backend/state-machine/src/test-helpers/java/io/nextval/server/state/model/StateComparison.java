package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.model.ModelSequence.CounterId;
import io.nextval.server.state.model.ModelSequence.KeptKey;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/** Compares the state of the cluster with that of the model. */
final class StateComparison {
    private final ModelCluster cluster;

    StateComparison(ModelCluster cluster) {
        this.cluster = cluster;
    }

    /** Compares the positions and accounts of a sequence with the model's. */
    void verify(String name, @Nullable ModelSequence s) {
        SequenceInfo info = cluster.info(name);
        assertThat(info != null).as("whether %s exists", name).isEqualTo(s != null);
        if (s == null || info == null) {
            return;
        }
        assertThat(info.definition()).isEqualTo(s.definition);
        assertThat(info.sequenceUsage().violations()).isEmpty();
        s.age(cluster.nowMillis());
        for (KeptKey key : s.keys.values()) {
            if (!key.mayHaveExpired) {
                assertThat(s.code(key)).as("the text of a key never changes").isEqualTo(key.code);
            }
        }
        Map<CounterId, String> positions = new HashMap<>();
        if (s.hasCounters()) {
            cluster.counters(name)
                    .forEach(
                            one ->
                                    positions.put(
                                            new CounterId(one.series(), one.periodStart()),
                                            one.lastValue()
                                                    + " "
                                                    + one.isCalled()
                                                    + " "
                                                    + one.latestDay()));
        } else {
            s.track(new CounterId("", Days.NONE));
            positions.put(
                    new CounterId("", Days.NONE),
                    info.lastValue() + " " + info.isCalled() + " " + Days.NONE);
        }
        Map<CounterId, String> expected = new HashMap<>();
        s.tracks.forEach(
                (id, track) -> {
                    expected.put(id, track.last + " " + track.called + " " + track.latestDay);
                    assertThat(singles(s, track, accounts(name, id)))
                            .as("the accounts of %s", id)
                            .isEqualTo(track.accounts);
                    assertThat(
                                    s.isClosed(id)
                                            || track.accounted.stream()
                                                    .allMatch(number -> s.hasPassed(track, number)))
                            .as("%s has passed its accounts", id)
                            .isTrue();
                });
        positions.keySet().removeIf(s::isClosed);
        expected.keySet().removeIf(s::isClosed);
        assertThat(positions).as("the positions of %s", name).isEqualTo(expected);
    }

    /** The accounts that the cluster has for a sequence or one of its counters. */
    @Nullable AccountList accounts(String name, CounterId id) {
        SequenceInfo info = cluster.info(name);
        int day = id.period() == Days.NONE ? Choices.FIRST_DAY : id.period();
        return info == null
                ? null
                : cluster.group(cluster.owner(name))
                        .counters()
                        .accounts(info.id(), new CounterChoice(id.series(), day));
    }

    private static Map<Long, Account.State> singles(
            ModelSequence s, ModelSequence.Track track, @Nullable AccountList list) {
        Map<Long, Account.State> singles = new HashMap<>();
        Long last = list == null ? null : list.forgotten();
        Iterator<Account> all =
                list == null
                        ? Collections.emptyIterator()
                        : list.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false);
        while (all.hasNext()) {
            Account account = all.next();
            assertThat(last == null || s.order(account.number(), last) > 0)
                    .as("accounts are in order")
                    .isTrue();
            last = account.last();
            if (account.span() == null) {
                assertThat(track.summarized).doesNotContainKey(account.number());
                singles.put(account.number(), account.state());
            } else if (account.summary() != null) {
                SummaryModel.verify(track, account);
                for (long number : SummaryModel.numbers(account)) {
                    singles.put(number, Account.State.SETTLED);
                }
            }
        }
        return singles;
    }
}
