package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SqlStates;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Stores the numbers of one table's passes, in the order of the passes. It has its own task, so the
 * database writes the numbers of one pass while the cluster draws those of the next. Thread-safe.
 */
final class Stores {
    /** One is being stored, and one waits. This bounds the numbers that an outage leaves open. */
    private static final int PASSES_MAX = 2;

    private final Numberer.Parts parts;
    private final TakenNumbers taken;
    private final Observer observer;
    private final Scheduler.Task task;

    /** A pass stays here until its numbers are stored. */
    private final Queue<Pass> passes = new ConcurrentLinkedQueue<>();

    /** While it is set, no pass is stored, so that none gets ahead of the one that has failed. */
    private final AtomicBoolean hasNewFailure = new AtomicBoolean();

    private volatile boolean isFailing;

    /** Learns how the stores end. Called on their task. */
    interface Observer {
        /** A store has failed for the whole table. */
        void failed(Throwable cause);

        /** A store has succeeded after one that failed. */
        void recovered();

        /** A pass has left the queue. */
        void ended();
    }

    private record Pass(List<Draw> draws, ReadStart start) {
        List<Object> ids() {
            return draws.stream().map(draw -> draw.row().id()).toList();
        }
    }

    Stores(Numberer.Parts parts, TakenNumbers taken, Observer observer) {
        this.parts = parts;
        this.taken = taken;
        this.observer = observer;
        this.task = parts.clock().task(this::step);
    }

    /** Whether the next pass may begin. */
    boolean hasCapacity() {
        return passes.size() < (hasNewFailure.get() ? 1 : PASSES_MAX);
    }

    /** Returns true once for each failure. The stores then continue. */
    boolean takeFailure() {
        return hasNewFailure.getAndSet(false);
    }

    /** Whether the last store has failed. */
    boolean isFailing() {
        return isFailing;
    }

    /** The rows that have drawn, and whose numbers are about to be stored. */
    Set<Object> ids() {
        return passes.stream().flatMap(pass -> pass.ids().stream()).collect(Collectors.toSet());
    }

    /**
     * Stores the numbers soon, and then ends the turn of their rows.
     *
     * @param start from before the rows were read
     */
    void add(List<Draw> draws, ReadStart start) {
        passes.add(new Pass(draws, start));
        task.runWithin(0);
    }

    private long step() {
        Pass pass = passes.peek();
        if (pass == null) {
            return Scheduler.NEVER;
        }
        boolean isStored = false;
        try {
            if (!hasNewFailure.get()) {
                store(pass.draws, pass.start);
                isStored = true;
            }
        } catch (SQLException | RuntimeException | LinkageError e) {
            isFailing = true;
            hasNewFailure.set(true);
            observer.failed(e);
        } finally {
            parts.backlog().turnEnded(pass.ids(), !isStored);
            passes.remove();
            observer.ended();
        }
        if (isStored && isFailing) {
            isFailing = false;
            observer.recovered();
        }
        return passes.isEmpty() ? Scheduler.NEVER : 0;
    }

    private void store(List<Draw> draws, ReadStart start) throws SQLException {
        Map<Object, String> stored;
        try {
            stored = parts.table().store(draws.stream().map(Draw::change).toList());
        } catch (DocumentTable.RowRefusal e) {
            if (draws.size() == 1) {
                refuseNumber(draws.get(0), e, start);
            } else {
                store(draws.subList(0, draws.size() / 2), start);
                store(draws.subList(draws.size() / 2, draws.size()), start);
            }
            return;
        }
        parts.announcer().stored(draws.stream().filter(draw -> draw.isIn(stored)).toList());
        for (Draw draw : draws) {
            if (draw.isIn(stored)) {
                stored(draw, start);
            } else {
                parts.rows().postponeLocked(draw.row().id());
            }
        }
    }

    private void stored(Draw draw, ReadStart start) {
        Document row = draw.change().after();
        if (draw.source() == Draw.Source.RESTORED) {
            parts.rows()
                    .warn(row.id(), "had lost its number " + draw.value() + ", and has it again");
        }
        parts.backlog().numbered(row, start);
    }

    private void refuseNumber(Draw draw, SQLException e, ReadStart start) {
        taken.refused(draw, e);
        NumberRef number = draw.number();
        parts.rows()
                .refuse(
                        draw.row().id(),
                        new SQLException(
                                "the database refuses the number %s: %s. The number stays open for this row. If another row has it, stop the code that still gives numbers. If that row keeps its number, run in Nextval: %s"
                                        .formatted(
                                                draw.value(),
                                                e.getMessage(),
                                                number.voidStatement(NumberRef.TAKEN_REASON)),
                                SqlStates.of(e).isEmpty() ? "27000" : SqlStates.of(e),
                                e),
                        start);
    }
}
