package io.nextval.client.sequences;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.blocks.BlockCache;
import io.nextval.client.blocks.BlockServer;
import io.nextval.client.blocks.BlockSource;
import io.nextval.client.blocks.BlockTaker;
import io.nextval.client.blocks.Reservation;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.writes.ExactlyOnceCall;
import io.nextval.client.writes.PendingCall;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Reserved;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One sequence, shared by all plans of a client. Thread-safe; calls block until they have their
 * values.
 *
 * <p>Values are drawn directly until a server tells any client of the JVM that the sequence has a
 * CACHE. From then on they come from the {@link BlockCache} that these clients share, until a
 * server reports that the sequence is strict again.
 */
public final class SequenceHandle implements BlockSource {
    static final long UNKNOWN = SequenceIdentity.UNKNOWN;

    private record Observation(long id, long nanos) {}

    private final Cluster cluster;
    private final String schema;
    private final String name;
    private final int slot;
    private final DrawQueue draws = new DrawQueue(this);
    private final BlockTaker blocks;
    private volatile long id = UNKNOWN;

    /** The id that a {@code KeyCall} last saw under this name. */
    private volatile @Nullable Observation observed;

    SequenceHandle(Cluster cluster, String schema, String name, int slot, BlockCache shared) {
        this.cluster = cluster;
        this.schema = schema;
        this.name = name;
        this.slot = slot;
        this.blocks = new BlockTaker(shared, this, cluster.aheadThreads());
    }

    /** Returns the next value, from a block or from a request shared with concurrent callers. */
    public long next(long timeoutNanos) throws ClientException {
        return next(Deadline.after(timeoutNanos));
    }

    /** Returns the next value, from a block or from a request shared with concurrent callers. */
    public long next(Deadline deadline) throws ClientException {
        return blocks.hasCache() ? blocks.next(deadline) : draw(deadline);
    }

    /** As {@link #next(Deadline)}, as a grant with the sequence's id and any warnings. */
    public Granted nextOne(Deadline deadline) throws ClientException {
        Granted cached = blocks.hasCache() ? blocks.takeOne(deadline) : null;
        return cached != null ? cached : draws.next(deadline);
    }

    /** The next {@code count} values, all or none. */
    public Granted next(long count, long timeoutNanos) throws ClientException {
        return next(count, Deadline.after(timeoutNanos));
    }

    /** The next {@code count} values, all or none; from a block, or in a request of their own. */
    public Granted next(long count, Deadline deadline) throws ClientException {
        return blocks.hasCache() ? blocks.next(count, deadline) : draw(count, deadline);
    }

    /** Returns whether single values come from a block. A larger draw may discard its rest. */
    public boolean hasCache() {
        return blocks.hasCache();
    }

    @Override
    public long draw(Deadline deadline) throws ClientException {
        return draws.next(deadline).first();
    }

    @Override
    public Granted draw(long count, Deadline deadline) throws ClientException {
        ExactlyOnceCall call = new ExactlyOnceCall(cluster, new NextRequest(this, count, true));
        return all(count, call, call.runCombined(deadline), deadline);
    }

    /**
     * As {@link #next(long, Deadline)}, for the server's ports. Only retries and CACHE take a
     * thread.
     */
    public CompletableFuture<Granted> start(long count, Deadline deadline, Executor retries) {
        if (hasCache()) {
            return PendingCall.start(null, () -> null, retries, () -> next(count, deadline));
        }
        ExactlyOnceCall call = new ExactlyOnceCall(cluster, new NextRequest(this, count, true));
        return PendingCall.start(
                cluster.groupOf(slot),
                () -> deadline.isOver() ? null : call.offer(),
                retries,
                () -> all(count, call, deadline.isOver() ? null : call.run(deadline), deadline));
    }

    private Granted all(long count, ExactlyOnceCall call, @Nullable Frame inTime, Deadline deadline)
            throws ClientException {
        Frame reply = inTime;
        if (reply == null) {
            boolean unknown = call.outcomeUnknown();
            reply = call.giveUp();
            if (reply == null) {
                throw noAnswer(deadline.timeoutNanos(), call, unknown);
            }
        }
        Granted granted = granted(reply);
        if (granted == null || granted.count() != count) {
            throw ClientException.of(reply);
        }
        drew(granted.sequenceId());
        return granted;
    }

    @Override
    public Reservation reserve(long count, Deadline deadline) throws ClientException {
        return ReserveRequest.reserve(this, count, deadline);
    }

    @Override
    public boolean trusts(BlockServer server) {
        return cluster.trusts(server);
    }

    @Override
    public ClientException noValue(Deadline deadline, String reason) {
        return noAnswer(deadline.timeoutNanos(), reason, false);
    }

    /** Returns whether the sequence existed when a server last answered a request for it. */
    public boolean isKnown() {
        return id != UNKNOWN;
    }

    @Override
    public String toString() {
        return schema + "." + name;
    }

    public DrawQueue draws() {
        return draws;
    }

    /** A value of a block, without waiting; null if there is none. */
    public @Nullable Granted takeReserved() {
        return blocks.takeReserved();
    }

    public Cluster cluster() {
        return cluster;
    }

    public String schema() {
        return schema;
    }

    public String name() {
        return name;
    }

    public int slot() {
        return slot;
    }

    public long id() {
        return id;
    }

    public void learn(long granted) {
        if (id != granted) {
            id = granted;
        }
    }

    /** Returns an id that the name had a short time ago, or {@link #UNKNOWN}. */
    public long recentId() {
        Observation last = observed;
        return last != null && System.nanoTime() - last.nanos < ClientLimits.RECENT_ID_NANOS
                ? last.id
                : UNKNOWN;
    }

    public void setRecentId(long seen) {
        observed =
                seen == SequenceIdentity.MISSING ? null : new Observation(seen, System.nanoTime());
    }

    public void forgetRecentId() {
        observed = null;
    }

    /**
     * Records a direct draw from the sequence with this id. Call it before the values are issued.
     */
    void drew(long granted) {
        learn(granted);
        blocks.passed();
    }

    /**
     * Returns the values in the response to a draw, or null if it has none. Records the sequence's
     * CACHE if the response reports it.
     */
    public @Nullable Granted granted(Frame answer) {
        if (answer instanceof Reserved values && values.count() > 0) {
            blocks.cache(values.cache());
            return new Granted(
                    values.sequenceId(), values.first(), values.count(), values.increment(), null);
        }
        return answer instanceof Granted granted ? granted : null;
    }

    void forget() {
        id = UNKNOWN;
    }

    /** Returns the error for a draw with an unknown outcome; {@code reason} says why it failed. */
    ClientException unknown(String reason) {
        return new ClientException(
                ClientException.NO_ANSWER,
                Retry.UNKNOWN,
                "no value of sequence "
                        + this
                        + " ("
                        + reason
                        + "); "
                        + ClientException.PERHAPS_DRAWN);
    }

    ClientException noAnswer(long timeoutNanos, ExactlyOnceCall call, boolean outcomeUnknown) {
        ClientException refusal = call.refusal();
        return refusal != null && !outcomeUnknown
                ? refusal
                : noAnswer(timeoutNanos, call.reason(), outcomeUnknown);
    }

    ClientException noAnswer(long timeoutNanos, @Nullable String reason, boolean outcomeUnknown) {
        return new ClientException(
                ClientException.NO_ANSWER,
                outcomeUnknown ? Retry.UNKNOWN : Retry.SAFE,
                "no value of sequence "
                        + this
                        + " within "
                        + timeoutNanos / 1_000_000
                        + " ms ("
                        + reason
                        + "); "
                        + (outcomeUnknown
                                ? ClientException.PERHAPS_DRAWN
                                : ClientException.NOTHING_DRAWN));
    }
}
