package io.nextval.routing.handler;

import io.nextval.routing.database.LocalValues;
import io.nextval.routing.text.LastValueUse;
import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.RoutingErrors;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether the cluster has a connection's {@code lastval} and {@code currval}.
 *
 * <p>A statement of the database can draw without saying so, through a column default, a trigger or
 * a function, and it can skip a call that it contains. If the database can then have a value too,
 * nothing shows which of the two is newer, and the call fails.
 */
final class LastDraws {
    private static final String REMEDY =
            "; read the id with RETURNING or getGeneratedKeys, or bind the value that you drew";

    private final ConnectionHandler connection;

    /** The global sequences from which the database's last statement, or a later one, drew. */
    private final Set<NamedSequence> recent = ConcurrentHashMap.newKeySet();

    private volatile Last last = Last.LOCAL;

    /** Where the last visible draw took place. */
    private enum Last {
        LOCAL,
        GLOBAL,
        GLOBAL_BEFORE_A_STATEMENT
    }

    LastDraws(ConnectionHandler connection) {
        this.connection = connection;
    }

    /** Notes that a statement of the cluster has drawn from these sequences. */
    void drewGlobally(List<NamedSequence> sequences) {
        if (!sequences.isEmpty()) {
            recent.addAll(sequences);
            last = Last.GLOBAL;
        }
    }

    /**
     * Call this before the database runs a statement, because one that fails can also draw.
     *
     * @param drawn the global sequences from which the driver has drawn for that statement
     */
    void beforeStatement(List<NamedSequence> drawn) {
        recent.clear();
        drewGlobally(drawn);
        if (last == Last.GLOBAL) {
            last = Last.GLOBAL_BEFORE_A_STATEMENT;
        }
    }

    /** Refuses an unchanged text in which the database would read its own, older value. */
    void beforeLocal(LastValueUse use) throws SQLException {
        if (use.reads() && last != Last.LOCAL) {
            throw RoutingErrors.refused(
                    "after a draw from a global sequence, lastval() is supported only in a SELECT of its own"
                            + REMEDY
                            + ", or name the sequence in currval");
        }
        beforeStatement(List.of());
    }

    /** A batch may never run, so its text can only add doubt, and remove values. */
    void batched(LastValueUse use) throws SQLException {
        beforeLocal(use);
        if (use.discards()) {
            connection.cluster().discard();
        }
    }

    void afterLocal(LastValueUse use) throws SQLException {
        if (use.discards()) {
            connection.cluster().discard();
        }
        if (use.sets() || use.discards()) {
            last = Last.LOCAL;
        }
    }

    /** Returns whether the cluster has the value of {@code lastval()}. */
    boolean isLastGlobal() throws SQLException {
        if (last == Last.GLOBAL_BEFORE_A_STATEMENT
                && (!asksDatabase() || LocalValues.hasLast(connection.real()))) {
            throw RoutingErrors.refused(
                    "lastval() is ambiguous, because this connection uses a global sequence, and the database may have drawn later"
                            + REMEDY
                            + ", or name the sequence in currval");
        }
        return last != Last.LOCAL;
    }

    /** Checks a query of {@code currval} that the database does not run. */
    void beforeCurrent(NamedSequence sequence) throws SQLException {
        if (!recent.contains(sequence)) {
            requireNoRange(sequence);
        }
    }

    /** Refuses the {@code currval} of a sequence from which a column default can draw too. */
    void requireNoRange(NamedSequence sequence) throws SQLException {
        if (asksDatabase() && LocalValues.hasRange(connection.real(), sequence)) {
            throw RoutingErrors.refused(
                    "currval of %s is ambiguous, because a column default can draw from the database's range of that sequence%s, or take the sequence out of nextval.sequences"
                            .formatted(sequence.global(), REMEDY));
        }
    }

    private boolean asksDatabase() {
        return connection.router().vendor() == Vendor.POSTGRESQL
                && connection.check().readsCatalog();
    }
}
