package io.nextval.numbering.workers;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;

/**
 * Settles the open numbers that the transactions on one table have drawn. Thread-safe.
 *
 * <p>Settling is final, so it needs evidence: a committed row that was read, and has the number. A
 * reported commit is none, since PostgreSQL turns the COMMIT of a failed transaction into a
 * rollback. Commits and the periodic search only supply {@link Claim}s, which may be lost or wrong.
 * A number without a row stays open: it may belong to a slow transaction or to another database.
 */
public final class Settler {
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Further claims are dropped, and found again by the search. */
    private static final int QUEUED_MAX = 100_000;

    private final Workers workers;
    private final CommittedRows rows;
    private final long intervalNanos;
    private final Scheduler.Task task;

    // What follows is guarded by this.
    private final Set<Claim> queued = new LinkedHashSet<>();
    private CountDownLatch done = new CountDownLatch(1);
    private long searchNanos;

    /** Reads rows as {@link CommittedRows#read} does. */
    public interface Reader {
        Map<Object, Document> read(List<Object> ids) throws SQLException;
    }

    Settler(Workers workers, CommittedRows rows, Duration interval) {
        this.workers = workers;
        this.rows = rows;
        this.intervalNanos = interval.isZero() ? Scheduler.NEVER : interval.toNanos();
        this.searchNanos = System.nanoTime() + (interval.isZero() ? Scheduler.NEVER : 0);
        this.task = workers.settling.task(this::step);
    }

    /** Settles within about 50 ms, together with other claims. */
    public void settleSoon(List<Claim> claims) {
        CountDownLatch unused = enqueue(claims);
        task.runWithin(GATHER_NANOS);
    }

    /** Settles now, and waits for that up to five seconds. The caller should hold no connection. */
    public void settleAndWait(List<Claim> claims) {
        CountDownLatch settled = enqueue(claims);
        hurry();
        try {
            boolean unused = settled.await(AccountCalls.END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reads the rows with the caller's own connection, since the pool may have no other, and
     * settles on the caller's thread. Logs a failure.
     */
    public void settle(List<Claim> claims, Reader reader) {
        String action = "settle the numbers of " + rows.name();
        try {
            long unused = end(claims, reader);
            workers.log.succeeded(action);
        } catch (SQLException | RuntimeException e) {
            workers.log.failed(action, e);
            searchSoon();
        }
    }

    void hurry() {
        task.runWithin(0);
    }

    private synchronized CountDownLatch enqueue(List<Claim> claims) {
        if (queued.size() < QUEUED_MAX) {
            queued.addAll(claims);
        }
        return done;
    }

    private synchronized void searchSoon() {
        long soon = System.nanoTime() + RETRY_NANOS;
        if (intervalNanos != Scheduler.NEVER && soon - searchNanos < 0) {
            searchNanos = soon;
            task.runWithin(RETRY_NANOS);
        }
    }

    private long step() {
        List<Claim> claims;
        CountDownLatch settled;
        boolean searches;
        synchronized (this) {
            claims = List.copyOf(queued);
            queued.clear();
            settled = done;
            done = new CountDownLatch(1);
            searches = System.nanoTime() - searchNanos >= 0;
            searchNanos = searches ? System.nanoTime() + intervalNanos : searchNanos;
        }
        if (!claims.isEmpty()) {
            settle(claims, rows::read);
        }
        settled.countDown();
        if (searches) {
            search();
        }
        synchronized (this) {
            return searchNanos - System.nanoTime();
        }
    }

    private void search() {
        String action = "look for the rows of the open numbers of " + rows.name();
        SequenceName name = rows.sequence();
        try {
            for (SequenceName sequence :
                    name.hasTenant()
                            ? workers.accounts.ofTenants(name).values()
                            : List.of(workers.accounts.required(name))) {
                workers.accounts.open(sequence, this::settleFound);
            }
            workers.log.succeeded(action);
        } catch (SQLException | RuntimeException e) {
            workers.log.failed(action, e);
            if (e instanceof SQLException && !SqlStates.isOfSequence(e)) {
                searchSoon();
            }
        }
    }

    private void settleFound(List<Account> open) throws SQLException {
        List<Claim> claims = new ArrayList<>(open.isEmpty() ? List.of() : rows.claims(open));
        synchronized (this) {
            claims.removeIf(queued::contains);
        }
        long settled = end(claims, rows::read);
        if (settled > 0) {
            workers.log.write(
                    Level.INFO,
                    "settled open numbers of the Nextval sequence "
                            + open.get(0).sequence()
                            + " whose rows exist: "
                            + settled);
        }
    }

    /** Returns how many numbers it has settled. */
    private long end(List<Claim> claims, Reader reader) throws SQLException {
        List<Claim> stored = new ArrayList<>();
        for (List<Claim> batch : Batches.of(claims)) {
            Map<Object, Document> found = reader.read(batch.stream().map(Claim::id).toList());
            for (Claim claim : batch) {
                Document row = found.get(claim.id());
                if (row != null && claim.value().stripTrailing().equals(row.number())) {
                    stored.add(claim);
                }
            }
        }
        long settled = workers.accounts.end(stored.stream().map(Claim::number).toList(), null);
        if (settled < stored.size()) {
            // That needs a connection, and the caller may hold the last one.
            workers.settling.execute(() -> rows.settledBefore(stored));
        }
        return settled;
    }
}
