package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.TaskQueue;
import io.nextval.client.calls.Client;
import io.nextval.client.connection.Checkpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;

/**
 * Reads the {@link SequenceFacts} of reserves in the background: soon for a reserve that has none,
 * and once a minute for all that are in use, to notice changes. One query serves many reserves.
 * Thread-safe.
 */
final class CatalogReader {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The pause between two reads, during which further new reserves collect. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Client client;
    private final TaskQueue thread = new TaskQueue("nextval-reserve-catalog", 1);
    private final Set<IdReserve> used = ConcurrentHashMap.newKeySet();
    private volatile long dueNanos = System.nanoTime();

    // Only the queue's thread uses these.
    private long nextReadNanos = System.nanoTime();
    private String failure = "";

    CatalogReader(Client client) {
        this.client = client;
    }

    /** Includes a reserve in the next read. */
    void include(IdReserve reserve) {
        used.add(reserve);
    }

    void exclude(IdReserve reserve) {
        used.remove(reserve);
    }

    void readIfDue(long now) {
        if (now - dueNanos >= 0) {
            readSoon(now);
        }
    }

    void readSoon(long now) {
        dueNanos = now + INTERVAL_NANOS;
        thread.add(this, this::read);
    }

    private void read() {
        if (used.isEmpty() || client.cluster().isClosed()) {
            return;
        }
        LockSupport.parkNanos(nextReadNanos - System.nanoTime());
        boolean answered = false;
        if (Checkpoints.tryBeginWork()) {
            try {
                answered = readAll(new ArrayList<>(used));
            } finally {
                Checkpoints.endWork();
            }
        }
        nextReadNanos = System.nanoTime() + (answered ? PAUSE_NANOS : Stock.PACE_NANOS);
        if (!answered) {
            readSoon(System.nanoTime());
        }
    }

    /** Returns false if the cluster has not answered. The draws report that. */
    private boolean readAll(List<IdReserve> reserves) {
        for (int from = 0; from < reserves.size(); from += SequenceFacts.BATCH) {
            List<IdReserve> batch =
                    reserves.subList(from, Math.min(from + SequenceFacts.BATCH, reserves.size()));
            batch.forEach(used::remove);
            long[] generations = batch.stream().mapToLong(IdReserve::beginCatalogRead).toArray();
            try {
                List<SequenceFacts> facts =
                        SequenceFacts.read(
                                client,
                                batch.stream().map(IdReserve::sequence).toList(),
                                Deadline.after(IdReserve.FAILOVER_NANOS));
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).learn(facts.get(i), generations[i]);
                }
            } catch (ClientException e) {
                if (ClientException.isNoAnswer(e.sqlState())) {
                    batch.stream().filter(each -> !each.isRetired()).forEach(used::add);
                    return false;
                }
                report(String.valueOf(e.getMessage()));
            }
        }
        return true;
    }

    private void report(String reason) {
        if (!reason.equals(failure) && !client.cluster().isClosed()) {
            failure = reason;
            OutageLog.write(
                    Level.WARNING,
                    "cannot read the Nextval catalog, so sequences may get no reserve: " + reason);
        }
    }
}
