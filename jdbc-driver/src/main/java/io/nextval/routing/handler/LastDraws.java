package io.nextval.routing.handler;

import io.nextval.routing.database.LocalValues;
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
 * a function. After such a statement, the cluster's value is certain only if the database's session
 * has none. Otherwise nothing shows which of the two is newer, and the call fails.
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

    /** Notes that the cluster has drawn from these sequences, or has set one. */
    void drewGlobally(List<NamedSequence> sequences) {
        recent.addAll(sequences);
        last = Last.GLOBAL;
    }

    void drewLocally() {
        last = Last.LOCAL;
    }

    /** Call this before the database runs a statement, because one that fails can also draw. */
    void beforeStatement() {
        recent.clear();
        if (last == Last.GLOBAL) {
            last = Last.GLOBAL_BEFORE_A_STATEMENT;
        }
    }

    /** Returns whether the cluster has the value of {@code lastval()}. */
    boolean isLastGlobal() throws SQLException {
        if (last == Last.GLOBAL_BEFORE_A_STATEMENT
                && asksDatabase()
                && LocalValues.hasLast(connection.real())) {
            throw RoutingErrors.refused(
                    "lastval() is ambiguous, because this connection has drawn from a global sequence, and a later statement may have drawn from a sequence of the database"
                            + REMEDY);
        }
        return last != Last.LOCAL;
    }

    /** Refuses the {@code currval} of a sequence whose range may have given a later value. */
    void requireCurrentGlobal(NamedSequence sequence) throws SQLException {
        if (!recent.contains(sequence)
                && asksDatabase()
                && LocalValues.hasCurrentOfRange(connection.real(), sequence)) {
            throw RoutingErrors.refused(
                    "currval of %s is ambiguous, because a column default has drawn from the database's range of that sequence on this connection%s"
                            .formatted(sequence.global(), REMEDY));
        }
    }

    private boolean asksDatabase() {
        return connection.router().vendor() == Vendor.POSTGRESQL
                && connection.check().readsCatalog();
    }
}
