package io.nextval.server.instruments;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * A node's counters and histograms, since its start. Threads that serve clients update them, so an
 * update takes only a few nanoseconds; {@link #sample} is cheap enough to call once a second.
 */
public final class Meters {
    private final Map<CallKind, Calls> calls = new EnumMap<>(CallKind.class);
    private final LongAdder logins = new LongAdder();
    private final LongAdder refusedLogins = new LongAdder();
    private final SlowCalls slowCalls;
    private final ClientActivity clients = new ClientActivity();
    private volatile Supplier<List<GroupMeters>> groups = List::of;

    /** The calls of one kind. */
    private static final class Calls {
        final Map<CallOutcome, LongAdder> outcomes = new EnumMap<>(CallOutcome.class);
        final DurationHistogram durationHistogram = new DurationHistogram();

        Calls() {
            for (CallOutcome outcome : CallOutcome.values()) {
                outcomes.put(outcome, new LongAdder());
            }
        }

        LongAdder ended(CallOutcome outcome) {
            return Objects.requireNonNull(outcomes.get(outcome));
        }
    }

    /** Creates meters that do not log slow calls. */
    public Meters() {
        this(new SlowCalls(0));
    }

    /**
     * @param slowCalls receives the slow calls
     */
    public Meters(SlowCalls slowCalls) {
        this.slowCalls = slowCalls;
        for (CallKind kind : CallKind.values()) {
            calls.put(kind, new Calls());
        }
    }

    private Calls of(CallKind kind) {
        return Objects.requireNonNull(calls.get(kind));
    }

    /** Sets the source of the group metrics, once the node has joined its groups. */
    public void join(Supplier<List<GroupMeters>> joined) {
        groups = joined;
    }

    /** Returns each group's metrics, the catalog first; empty until the node has joined them. */
    public List<GroupMeters> groups() {
        return groups.get();
    }

    /** Records an answered call and its latency since the request was read. */
    public void answered(CallKind kind, CallOutcome outcome, long nanos) {
        Calls alike = of(kind);
        alike.ended(outcome).increment();
        alike.durationHistogram.add(nanos);
    }

    /** Counts a successful or refused login of a named user. */
    public void login(boolean ok) {
        (ok ? logins : refusedLogins).increment();
    }

    public long logins() {
        return logins.sum();
    }

    public long refusedLogins() {
        return refusedLogins.sum();
    }

    public ClientActivity clients() {
        return clients;
    }

    public SlowCalls slowCalls() {
        return slowCalls;
    }

    /** How many calls of this kind ended in this way. */
    public long calls(CallKind kind, CallOutcome outcome) {
        return of(kind).ended(outcome).sum();
    }

    /** Returns the latency of these calls, from reading the request to writing the reply. */
    public DurationHistogram durationHistogram(CallKind kind) {
        return of(kind).durationHistogram;
    }

    /** Returns the current totals. */
    public Sample sample() {
        long numbers = 0;
        for (GroupMeters group : groups()) {
            numbers += group.numbers();
        }
        long[] counts = of(CallKind.NEXT).durationHistogram.counts();
        of(CallKind.RESERVE).durationHistogram.addTo(counts);
        return new Sample(System.nanoTime(), numbers, counts);
    }
}
