package io.nextval.server.cli.number;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.number.Stall.Cause;
import io.nextval.server.cli.number.Stall.Diagnosis;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Finds out why a number is open, by looking for its key in all described tables of its sequence.
 * One thread. Each table is read on a further thread, because a frozen database is a cause too.
 */
final class StallCauses {
    /** Just longer than the pool waits for a connection, whose error says more. */
    private static final int ANSWER_SECONDS = 6;

    private final Resources resources;
    private final List<InvoiceTable> tables;
    private final Function<InvoiceTable, @Nullable Numberer> numberers;
    private final Map<InvoiceTable, SqlTable> checked = new ConcurrentHashMap<>();

    /** The latest of each table. A table that hangs gets no further one. */
    private final Map<InvoiceTable, Future<Optional<Diagnosis>>> lookups = new HashMap<>();

    StallCauses(
            Resources resources,
            List<InvoiceTable> tables,
            Function<InvoiceTable, @Nullable Numberer> numberers) {
        this.resources = resources;
        this.tables = tables;
        this.numberers = numberers;
    }

    Diagnosis of(Account open) {
        UUID key = RowKey.uuidOf(open.key());
        if (key == null) {
            return new Diagnosis(
                    Cause.NO_ROW,
                    null,
                    "it was not drawn with the key of a row. Find out in nextval.numbers who drew it, and settle or void it");
        }
        List<Diagnosis> doubts = new ArrayList<>();
        Map<InvoiceTable, Future<Optional<Diagnosis>>> started = new LinkedHashMap<>();
        for (InvoiceTable table : tables) {
            Future<Optional<Diagnosis>> earlier = lookups.get(table);
            if (earlier == null || earlier.isDone()) {
                FutureTask<Optional<Diagnosis>> lookup =
                        new FutureTask<>(() -> lookUp(table, open, key));
                started.put(table, lookup);
                DaemonThreads.unstarted("stall-lookup", lookup).start();
            } else {
                doubts.add(silent(table));
            }
        }
        lookups.putAll(started);
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_SECONDS);
        for (Map.Entry<InvoiceTable, Future<Optional<Diagnosis>>> each : started.entrySet()) {
            Diagnosis found = answer(each.getKey(), each.getValue(), endNanos).orElse(null);
            if (found != null && found.cause() == Cause.UNREACHABLE) {
                doubts.add(found);
            } else if (found != null) {
                return found;
            }
        }
        return !doubts.isEmpty()
                ? doubts.get(0)
                : new Diagnosis(
                        Cause.NO_ROW,
                        null,
                        "no described table has its key %s. Its row may be in another table of the sequence: read the log of the numbering of that table, or start it. Only if the event was lost in a failover or deleted, run nextval number --void-lost with all table files of the sequence"
                                .formatted(key));
    }

    private static Optional<Diagnosis> answer(
            InvoiceTable table, Future<Optional<Diagnosis>> lookup, long endNanos) {
        try {
            return lookup.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Exception cause = e.getCause() instanceof Exception thrown ? thrown : e;
            return Optional.of(unreachable(table, "fails: " + table.database().words(cause)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(silent(table));
        } catch (TimeoutException e) {
            return Optional.of(silent(table));
        }
    }

    private static Diagnosis silent(InvoiceTable table) {
        return unreachable(
                table, "does not answer; the database is down, or a transaction locks the table");
    }

    private static Diagnosis unreachable(InvoiceTable table, String what) {
        return new Diagnosis(
                Cause.UNREACHABLE, table, "its row may be in " + table + ", which " + what);
    }

    /** Empty if the table has no row with the key. */
    private Optional<Diagnosis> lookUp(InvoiceTable table, Account open, UUID key)
            throws SQLException {
        SqlTable rows = rows(table);
        List<Document> found = rows.withKeys(List.of(key));
        if (found.isEmpty()) {
            return rows.mayHideRows()
                    ? Optional.of(unreachable(table, "is a view or has row-level security"))
                    : Optional.empty();
        }
        Document row =
                found.stream().filter(each -> open.isOn(each, rows)).findAny().orElse(found.get(0));
        Numberer numberer = numberers.apply(table);
        String problem = numberer == null ? null : numberer.problemOf(row.id());
        Cause cause;
        String text;
        if (open.isOn(row, rows)) {
            cause = Cause.UNSETTLED;
            text = "has it, but it is not settled yet" + (problem == null ? "" : ": " + problem);
        } else if (!row.isDue()) {
            cause = Cause.CONFLICT;
            text =
                    "has its key, but has another number or no longer belongs to the log. To give the number up, run in Nextval: "
                            + open.keyRef().voidStatement("no event has it");
        } else if (isLocked(rows, row, key)) {
            cause = Cause.LOCKED;
            text = "is locked by another transaction, which must end";
        } else if (problem != null) {
            cause = Cause.FAILING;
            text = "cannot store it: " + problem;
        } else {
            cause = Cause.WAITING;
            text = "waits for it. This process has no error, so check the log of each other copy";
        }
        return Optional.of(
                new Diagnosis(
                        cause, table, "the row %s of %s %s".formatted(row.id(), table, text)));
    }

    /** It takes two attempts, because the numbering's own statements lock the row for a moment. */
    private static boolean isLocked(SqlTable rows, Document row, UUID key) throws SQLException {
        List<Object> id = List.of(row.id());
        return rows.read(id, Freshness.LOCKED).isEmpty()
                && rows.withKeys(List.of(key)).contains(row)
                && rows.read(id, Freshness.LOCKED).isEmpty();
    }

    private SqlTable rows(InvoiceTable table) throws SQLException {
        SqlTable rows = checked.get(table);
        if (rows == null) {
            rows = CheckedTable.of(table, resources.pool(table)).rows();
            checked.put(table, rows);
        }
        return rows;
    }
}
