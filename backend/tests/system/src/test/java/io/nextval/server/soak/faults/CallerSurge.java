package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Scale;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.FaultSequences;
import io.nextval.server.soak.workloads.Session;
import io.nextval.testkit.history.Violation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * More callers draw at once than the driver has slots for requests. They draw with keys from one
 * sequence, so each call needs a slot of the same connection, and they share that connection with
 * clients of the workloads. They are platform threads, because JDK 17 has no others.
 */
final class CallerSurge {
    private static final int CALLERS = Scale.current().surgeCallers();
    private static final long STACK_BYTES = 256 << 10;

    /** Limits the history and the keys in the nodes' memory. */
    private static final int DRAWS_MAX = Integer.getInteger("faults.surgeDraws", 10 * CALLERS);

    private static final int ENDING_AT_ONCE = 8;

    private final Testbed bed;
    private final String keyPrefix;
    private final List<Thread> callers = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger prepared = new AtomicInteger();
    private final AtomicInteger finished = new AtomicInteger();
    private final AtomicInteger keys = new AtomicInteger();
    private final AtomicInteger drawn = new AtomicInteger();
    private final AtomicInteger calling = new AtomicInteger();
    private final AtomicInteger callingMax = new AtomicInteger();
    private volatile boolean released;
    private volatile boolean stopped;

    private CallerSurge(Testbed bed, long id) {
        this.bed = bed;
        this.keyPrefix = "surge " + Long.toHexString(id) + " ";
    }

    static Optional<Injection> inject(Testbed bed, Random random) {
        if (bed.quorum().spare() < 0) {
            return Optional.empty();
        }
        CallerSurge surge = new CallerSurge(bed, random.nextLong());
        surge.start();
        return Optional.of(
                new Injection(CALLERS + " callers", () -> surge.stopped = true, surge::finish));
    }

    /** All callers connect first, so that their first calls arrive together. */
    private void start() {
        try {
            for (int i = 0; i < CALLERS; i++) {
                Thread caller = new Thread(null, this::call, "surge-" + i, STACK_BYTES);
                caller.setDaemon(true);
                caller.start();
                callers.add(caller);
            }
            if (!Patience.within(Testbed.RECOVERY_LIMIT, () -> prepared.get() == CALLERS)) {
                failures.add("only " + prepared + " callers have connected");
            }
        } finally {
            released = true;
            callers.forEach(LockSupport::unpark);
        }
    }

    private void call() {
        try (Session session = Session.sharingTheFirstClient(bed)) {
            try {
                session.open();
            } finally {
                prepared.incrementAndGet();
            }
            while (!released) {
                LockSupport.park();
            }
            do {
                draw(session);
            } while (!stopped && keys.get() < DRAWS_MAX);
        } catch (SQLException | RuntimeException | AssertionError e) {
            failures.add(e.toString());
        } finally {
            finished.incrementAndGet();
        }
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
    }

    /**
     * Ends a few threads at a time. While thousands end at once, Java 17 starts no thread for many
     * seconds, so the proxies would forward no new connection, and clients would stand still.
     */
    private int endThreads() throws InterruptedException {
        for (int i = 0; i < callers.size(); i++) {
            callers.get(i).interrupt();
            callers.get(i).join();
            if (i % ENDING_AT_ONCE == 0) {
                // A join returns before the JVM has removed the thread, but a start waits for that.
                new Thread(() -> {}).start();
            }
        }
        return callers.size();
    }

    private void draw(Session session) throws SQLException {
        callingMax.accumulateAndGet(calling.incrementAndGet(), Math::max);
        try {
            session.numberFor(FaultSequences.SURGE, keyPrefix + keys.getAndIncrement());
            drawn.incrementAndGet();
        } finally {
            calling.decrementAndGet();
        }
    }

    private Optional<String> finish() {
        if (!Patience.within(Testbed.RECOVERY_LIMIT, () -> finished.get() == CALLERS)) {
            throw new IllegalStateException(calling + " callers of a surge hang in their calls");
        }
        var unused = Patience.inBackground(this::endThreads);
        if (!failures.isEmpty()) {
            bed.observe(
                    Violation.Kind.WRONG_ANSWER,
                    failures.size()
                            + " callers of a surge failed, the first with "
                            + failures.peek());
        }
        return callingMax.get() > Scale.DRIVER_SLOTS
                ? Optional.of(callingMax + " calls at once, " + drawn + " numbers")
                : Optional.empty();
    }
}
