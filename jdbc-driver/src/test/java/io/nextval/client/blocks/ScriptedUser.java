package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.connection.Peer;
import io.nextval.client.settings.Assurance;
import io.nextval.wire.Granted;
import io.nextval.wire.Reserved;
import io.nextval.wire.Retry;

import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Another client of a sequence, with its own server verification and a user whose privilege can be
 * revoked.
 */
final class ScriptedUser implements BlockSource {
    private final ScriptedSequence sequence;
    private final BlockTaker blocks;
    private final long delayNanosMax;
    private final BlockServer server;
    private final NavigableMap<Long, Long> given = new ConcurrentSkipListMap<>();
    private final AtomicInteger reservations = new AtomicInteger();
    private volatile boolean revoked;
    private volatile CountDownLatch connected = new CountDownLatch(0);

    ScriptedUser(ScriptedSequence sequence) {
        this(sequence, 0, Assurance.NONE, "open");
    }

    /** Creates a client whose reservations are answered after a random delay up to this limit. */
    ScriptedUser(ScriptedSequence sequence, long delayNanosMax) {
        this(sequence, delayNanosMax, Assurance.NONE, "open");
    }

    /** Creates a client that is connected to a server with this key. */
    ScriptedUser(ScriptedSequence sequence, Assurance assurance, String key) {
        this(sequence, 0, assurance, key);
    }

    ScriptedUser(ScriptedSequence sequence, long delayNanosMax, Assurance assurance, String key) {
        this.server = new BlockServer(new Peer("n1", new UUID(1, 1), key), assurance);
        this.sequence = sequence;
        this.delayNanosMax = delayNanosMax;
        this.blocks = new BlockTaker(sequence.shared(), this, new AheadThreads());
    }

    BlockTaker blocks() {
        return blocks;
    }

    void revoke() {
        revoked = true;
    }

    /** Delays the responses to this client's reservations until {@link #reconnect}. */
    void disconnect() {
        connected = new CountDownLatch(1);
    }

    void reconnect() {
        connected.countDown();
    }

    int reservations() {
        return reservations.get();
    }

    Assurance wants() {
        return server.assurance();
    }

    /** Returns whether a server granted the value to this client itself. */
    boolean wasGiven(long value) {
        Map.Entry<Long, Long> run = given.floorEntry(value);
        return run != null && value <= run.getValue();
    }

    @Override
    public Reservation reserve(long count, Deadline deadline) throws ClientException {
        reservations.incrementAndGet();
        check();
        Reservation reserved = sequence.reserve(count, deadline);
        try {
            connected.await();
            if (delayNanosMax > 0) {
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(delayNanosMax));
            }
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted while the driver talks to a server", e);
        }
        Reserved values = reserved.values();
        if (values.count() > 0) {
            given.put(values.first(), values.value(values.count() - 1));
        }
        return new Reservation(
                values, reserved.begunNanos(), reserved.begunMillis(), reserved.restores(), server);
    }

    @Override
    public boolean trusts(BlockServer other) {
        return server.assurance() == Assurance.CHECKED
                ? other.peer().key().equals(server.peer().key())
                : other.assurance().compareTo(server.assurance()) >= 0;
    }

    @Override
    public long draw(Deadline deadline) throws ClientException {
        return draw(1, deadline).first();
    }

    @Override
    public Granted draw(long count, Deadline deadline) throws ClientException {
        check();
        Granted values = sequence.draw(count, deadline);
        given.put(values.first(), values.value(count - 1));
        return values;
    }

    @Override
    public ClientException noValue(Deadline deadline, String reason) {
        return sequence.noValue(deadline, reason);
    }

    private void check() throws ClientException {
        if (revoked) {
            throw new ClientException("42501", Retry.NEVER, "permission denied");
        }
    }
}
