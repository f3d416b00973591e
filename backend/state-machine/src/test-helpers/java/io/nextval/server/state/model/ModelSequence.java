package io.nextval.server.state.model;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A model of one sequence according to the manual, in exact arithmetic and plain maps. It knows the
 * positions, the keys and the accounts of single numbers; it takes the definition as the cluster
 * has it.
 */
final class ModelSequence {

    /** A counter; the sequence itself has no series and no period. */
    record CounterId(String series, int period) {}

    /** A position, and the state of the numbers before it. */
    static final class Track {
        long last;
        boolean called;

        /** The latest date, if dates must be in order. */
        int latestDay;

        final Map<Long, Account.State> accounts = new HashMap<>();

        /** The accounts that summaries have replaced. In {@link #accounts} they are settled. */
        final Map<Long, Account> summarized = new HashMap<>();

        /** Every number that has or had an account. */
        final Set<Long> accounted = new HashSet<>();

        boolean hasSummarizedKey(long number) {
            Account account = summarized.get(number);
            return account != null && account.key() != null;
        }
    }

    /** An idempotency key. Once it may have expired, the cluster may or may not know it. */
    static final class KeptKey {
        final CounterId counter;
        final int day;
        final long number;
        final long sinceMillis;
        boolean mayHaveExpired;

        /** Its text when it was drawn. */
        @Nullable String code;

        KeptKey(CounterId counter, int day, long number, long sinceMillis) {
            this.counter = counter;
            this.day = day;
            this.number = number;
            this.sinceMillis = sinceMillis;
        }
    }

    final Map<CounterId, Track> tracks = new HashMap<>();

    /** By series and key. */
    final Map<List<String>, KeptKey> keys = new LinkedHashMap<>();

    SequenceDefinition definition;
    int closedBefore = Days.NONE;
    long skip;

    ModelSequence(SequenceDefinition definition) {
        this.definition = definition;
    }

    boolean hasCounters() {
        return definition.numbering().hasCounters();
    }

    /** Whether the call has the arguments that the sequence needs, and no series besides. */
    boolean accepts(CounterChoice choice) {
        Numbering numbering = definition.numbering();
        return numbering.series() != choice.series().isEmpty()
                && (choice.day() != Days.NONE || !numbering.needsDate());
    }

    int day(CounterChoice choice) {
        return definition.numbering().needsDate() ? choice.day() : Days.NONE;
    }

    /** The date that a counter remembers of a call. */
    int orderedDay(int day) {
        return definition.numbering().datesInOrder() ? day : Days.NONE;
    }

    @Nullable String code(KeptKey key) {
        return definition
                .numbering()
                .codeIfKnown(key.counter.series(), key.counter.period(), key.day, key.number);
    }

    CounterId id(CounterChoice choice) {
        return new CounterId(choice.series(), definition.numbering().periodStart(day(choice)));
    }

    boolean isClosed(CounterId id) {
        return id.period() != Days.NONE
                && definition.numbering().periodEnd(id.period()) < closedBefore;
    }

    /** The counter, or where a draw would find a new one. It is not stored. */
    Track peek(CounterId id) {
        Track track = tracks.get(id);
        if (track == null) {
            track = new Track();
            track.last = definition.start();
            for (long i = 0; i < skip && next(track) != null; i++) {
                draw(track);
            }
        }
        return track;
    }

    Track track(CounterId id) {
        Track track = peek(id);
        tracks.put(id, track);
        return track;
    }

    BigInteger upcoming(long last, boolean called) {
        return BigInteger.valueOf(last)
                .add(BigInteger.valueOf(called ? definition.increment() : 0));
    }

    /** The next value; null if the counter is exhausted. */
    @Nullable Long next(Track track) {
        BigInteger next = upcoming(track.last, track.called);
        if (next.compareTo(BigInteger.valueOf(definition.minValue())) >= 0
                && next.compareTo(BigInteger.valueOf(definition.maxValue())) <= 0) {
            return next.longValueExact();
        }
        return !definition.cycle()
                ? null
                : (Long)
                        (definition.increment() > 0
                                ? definition.minValue()
                                : definition.maxValue());
    }

    long draw(Track track) {
        track.last = requireNonNull(next(track), "a draw from an exhausted counter");
        track.called = true;
        return track.last;
    }

    /** How many values are left, up to a limit. */
    long left(Track track, long most) {
        Track copy = new Track();
        copy.last = track.last;
        copy.called = track.called;
        long left = 0;
        for (; left < most && next(copy) != null; left++) {
            draw(copy);
        }
        return left;
    }

    /** Positive if the first number comes later in the sequence. */
    int order(BigInteger a, BigInteger b) {
        return a.compareTo(b) * Long.signum(definition.increment());
    }

    int order(long a, long b) {
        return order(BigInteger.valueOf(a), BigInteger.valueOf(b));
    }

    boolean hasPassed(Track track, long number) {
        return order(track.last, number) >= (track.called ? 0 : 1);
    }

    /** Moves by whole steps, as far as possible without going beyond the value. */
    void advance(Track track, long value) {
        BigInteger next = upcoming(track.last, track.called);
        if (order(next, BigInteger.valueOf(value)) <= 0) {
            BigInteger step = BigInteger.valueOf(definition.increment());
            track.last =
                    BigInteger.valueOf(value)
                            .subtract(next)
                            .divide(step)
                            .multiply(step)
                            .add(next)
                            .longValueExact();
            track.called = true;
        }
    }

    /** Forgets the keys whose numbers will be issued again; returns how many. */
    long forgetKeysAhead() {
        List<KeptKey> ahead =
                keys.values().stream()
                        .filter(
                                key ->
                                        !definition.cycle()
                                                && !isClosed(key.counter)
                                                && !hasPassed(peek(key.counter), key.number))
                        .toList();
        keys.values().removeAll(ahead);
        return ahead.stream().filter(key -> !key.mayHaveExpired).count();
    }

    /** A key is kept for KEEP KEYS, and as long as its number has an account. */
    void age(long nowMillis) {
        for (KeptKey key : keys.values()) {
            key.mayHaveExpired |=
                    nowMillis - key.sinceMillis > definition.keepKeysSeconds() * 1_000
                            && !peek(key.counter).accounts.containsKey(key.number);
        }
    }
}
