package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The numbers that were drawn for rows of one table, although other rows of it have them.
 * Thread-safe.
 *
 * <p>Such a number shows that other code gives numbers, so the counter's next numbers may be taken
 * too. This table's unique index refuses them, but another table would store them. So the other
 * tables of this JVM draw nothing in that series until the refused row has a number.
 */
final class TakenNumbers {
    private static final int MYSQL_DUPLICATE = 1062;

    private final Numberer.Parts parts;
    private final Supplier<Collection<Numberer>> all;
    private final Map<Object, Draw> byRow = new ConcurrentHashMap<>();

    /**
     * @param all the numberers that may share the sequence, perhaps with this table's
     */
    TakenNumbers(Numberer.Parts parts, Supplier<Collection<Numberer>> all) {
        this.parts = parts;
        this.all = all;
    }

    /** Notes the error with which the database has refused a number. */
    void refused(Draw draw, SQLException error) {
        if (isDuplicate(error)) {
            byRow.put(draw.row().id(), draw);
        } else {
            byRow.remove(draw.row().id());
        }
    }

    private static boolean isDuplicate(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof SQLException sql
                    && (SqlStates.of(sql).equals("23505")
                            || (SqlStates.of(sql).equals("23000")
                                    && sql.getErrorCode() == MYSQL_DUPLICATE)
                            || String.valueOf(sql.getMessage())
                                    .startsWith("[SQLITE_CONSTRAINT_UNIQUE]"))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a row still waits after such a refusal. It may draw again, so that the stop ends. */
    boolean contains(Document row) {
        return byRow.containsKey(row.id()) && parts.backlog().isTroubled(row.id());
    }

    /** Returns why this table must not draw in each series; normally there is none. */
    Map<String, SQLException> stoppedSeries(SequenceName sequence) throws SQLException {
        Map<String, SQLException> stopped = new HashMap<>();
        for (Numberer numberer : all.get()) {
            TakenNumbers other = numberer.takenNumbers;
            if (other.byRow.isEmpty()) {
                continue;
            }
            other.byRow.keySet().removeIf(id -> !other.parts.backlog().contains(id));
            for (Draw draw : other.byRow.values()) {
                String series = draw.row().seriesOrEmpty();
                if (!other.parts.equals(parts)
                        && draw.number().sequence().equals(sequence)
                        && !stopped.containsKey(series)
                        && isOfOwnCluster(draw, other.parts.table().shape().storesText())) {
                    stopped.put(series, other.cause(draw));
                }
            }
        }
        return stopped;
    }

    /** Two clusters may have sequences of one name. */
    private boolean isOfOwnCluster(Draw draw, boolean isText) throws SQLException {
        NumberRef number = draw.number();
        Object value = isText ? draw.value() : Long.valueOf(draw.value());
        return parts.ledger().find(number.sequence(), number.series(), value).stream()
                .anyMatch(account -> number.text().equals(account.key()));
    }

    private SQLException cause(Draw draw) {
        return new SQLException(
                "the counter may be behind the table %1$s, because the number %2$s of its row %3$s is on another of its rows. The series continues when that row has a number. Stop the code that still gives numbers. If the other row keeps its number, run in Nextval: %4$s"
                        .formatted(
                                parts.table().name(),
                                draw.value(),
                                draw.row().id(),
                                draw.number().voidStatement(NumberRef.TAKEN_REASON)),
                SqlStates.WRONG_STATE);
    }
}
