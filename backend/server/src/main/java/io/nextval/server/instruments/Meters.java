package io.nextval.server.instruments;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * What one node counts and times, from its start on. The threads that serve clients add to it, so
 * that costs them a few nanoseconds; {@link #sample} is cheap enough for once a second.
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

    /** Without lines for slow calls. */
    public Meters() {
        this(new SlowCalls(0));
    }

    /**
     * @param slowCalls told of those that are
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

    /** The node has joined its groups: these are what it counts of them. */
    public void join(Supplier<List<GroupMeters>> joined) {
        groups = joined;
    }

    /** What is counted for each group, the catalog first; empty until the node has joined them. */
    public List<GroupMeters> groups() {
        return groups.get();
    }

    /** A client's call was answered, so long after it was read. */
    public void answered(CallKind kind, CallOutcome outcome, long nanos) {
        Calls alike = of(kind);
        alike.ended(outcome).increment();
        alike.durationHistogram.add(nanos);
    }

    /** A client logged in with a name, or was refused. */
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

    /** How long calls of this kind took: from the frame that was read to the reply, written. */
    public DurationHistogram durationHistogram(CallKind kind) {
        return of(kind).durationHistogram;
    }

    /** The totals as they are now. */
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
